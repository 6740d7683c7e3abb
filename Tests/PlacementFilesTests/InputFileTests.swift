import Foundation
import Testing

@testable import PlacementFiles

@Suite struct InputFileTests {
    private func refusal(_ path: String, limit: Int = ClusterFile.sizeLimit) -> String {
        do throws(ClusterFileError) {
            _ = try InputFile(path, limit: limit)
            return ""
        } catch { return error.description }
    }

    private func withFile(_ body: (URL) throws -> Void) throws {
        let url = FileManager.default.temporaryDirectory.appendingPathComponent("input-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(at: url) }
        try Data().write(to: url)
        try body(url)
    }

    @Test func textHasToBeUTF8() throws {
        try withFile { url in
            try Data([0x31, 0x0A, 0x32, 0x20, 0xE4]).write(to: url)
            let error = #expect(throws: ClusterFileError.self) { try InputFile(url.path).text() }
            #expect(error?.description.hasPrefix("\(url.path): line 2, column 3: is not UTF-8 text") == true)
        }
    }

    /// The output of `>` in Windows PowerShell.
    @Test func markedUTF16IsRead() throws {
        try withFile { url in
            try (Data([0xFF, 0xFE]) + "b1 r1\r\nb2 Süd\r\n".data(using: .utf16LittleEndian)!).write(to: url)
            #expect(try InputFile(url.path).text() == "b1 r1\r\nb2 Süd\r\n")
            try "b1 r1\r\n".data(using: .utf16LittleEndian)!.write(to: url)
            #expect(refusal(url.path) == "\(url.path): looks like UTF-16 without a byte-order mark; save it as UTF-8")
        }
    }

    @Test func whatIsTooLargeIsNotRead() throws {
        #expect(refusal("/dev/zero", limit: 1 << 20) == "/dev/zero: is larger than 1 MiB")
        try withFile { url in
            // The file is sparse, so it takes no space on the disk.
            let file = try FileHandle(forWritingTo: url)
            try file.truncate(atOffset: 10 << 30)
            try file.close()
            #expect(refusal(url.path) == "\(url.path): is larger than 1024 MiB")
        }
        #expect(refusal("/") == "/: is a directory" && refusal("") == "'': is not the name of a file")
        #expect(refusal("/nowhere/at/all") == "/nowhere/at/all: cannot be read: No such file or directory")
    }

    @Test func theMarkOfUTF8IsNoContent() throws {
        try withFile { url in
            try Data("\u{FEFF}1 r1\n".utf8).write(to: url)
            let file = try InputFile(url.path)
            #expect(file.name == url.path && file.data == Data("1 r1\n".utf8))
            #expect(try KafkaBrokers(parsing: String(decoding: file.data, as: UTF8.self), file: "b").nodes.count == 1)
            try Data("\u{FEFF}{\"nodes\":[],\n\"partitions\":[1,}".utf8).write(to: url)
            let error = #expect(throws: ClusterFileError.self) {
                try ClusterFile(anyForm: InputFile(url.path).data, file: "c", brokers: nil)
            }
            #expect(error?.place == "line 2, column 17")
        }
    }
}
