import Foundation

/// A dynamically linked program in the format ELF, for a 64-bit little-endian processor.
struct ProgramFile {
    private static let magic = Data([0x7F, 0x45, 0x4C, 0x46, 2, 1])
    /// `PT_DYNAMIC` and `PT_INTERP`.
    private static let (dynamicSegment, loaderSegment): (UInt64, UInt64) = (2, 3)
    /// `DT_RPATH` and `DT_RUNPATH`.
    private static let (inheritedSearchPath, ownSearchPath): (UInt64, UInt64) = (15, 29)

    let path: String
    /// The path of the program that loads it and its libraries.
    let loader: String
    /// The position of the header of the segment with the loader's path.
    private let loaderHeader: UInt64
    /// The position of the tag of the libraries' search path; nil if there is none to change.
    private let searchPathTag: UInt64?

    /// Reads a file's headers. Returns nil if it is another kind of file.
    init?(path: String) throws {
        let file = try Data(contentsOf: URL(filePath: path), options: .alwaysMapped)
        guard file.starts(with: Self.magic) else { return nil }
        func bytes(_ count: UInt64, at position: UInt64) throws -> Data {
            guard position <= file.count, count <= UInt64(file.count) - position else {
                throw CommandFailure("\(path) is damaged")
            }
            return file[Int(position)..<Int(position + count)]
        }
        func number(_ count: UInt64, at position: UInt64) throws -> UInt64 {
            try bytes(count, at: position).reversed().reduce(0) { $0 << 8 | UInt64($1) }
        }
        let (table, size, count) = try (number(8, at: 32), number(2, at: 54), number(2, at: 56))
        func segment(_ kind: UInt64) throws -> (header: UInt64, content: Data)? {
            try (0..<count).map { table &+ $0 * size }.first { try number(4, at: $0) == kind }
                .map { ($0, try bytes(number(8, at: $0 + 32), at: number(8, at: $0 + 8))) }
        }
        guard let loader = try segment(Self.loaderSegment), let dynamic = try segment(Self.dynamicSegment)?.content
        else { return nil }
        self.path = path
        self.loader = String(decoding: loader.content.prefix { $0 != 0 }, as: UTF8.self)
        loaderHeader = loader.header
        searchPathTag = try stride(from: UInt64(dynamic.startIndex), to: UInt64(dynamic.endIndex), by: 16)
            .first { try number(8, at: $0) == Self.ownSearchPath }
    }

    /// Makes a copy of this program use another loader, and the libraries in its own directory.
    ///
    /// Swift links every program with that directory as a search path. In the copy the path also holds for the libraries
    /// that other libraries need, and `LD_LIBRARY_PATH` does not override it.
    func redirect(copy: String, toLoader loader: String) throws {
        let file = try FileHandle(forUpdating: URL(filePath: copy))
        func write(_ number: UInt64, at position: UInt64) throws {
            try file.seek(toOffset: position)
            try file.write(contentsOf: withUnsafeBytes(of: number.littleEndian) { Data($0) })
        }
        // The new path may be longer than the old one, so it goes to the end of the file.
        let text = Data(loader.utf8) + [0]
        let end = try file.seekToEnd()
        try file.write(contentsOf: text)
        try write(end, at: loaderHeader + 8)
        try write(UInt64(text.count), at: loaderHeader + 32)
        if let searchPathTag { try write(Self.inheritedSearchPath, at: searchPathTag) }
        try file.close()
    }
}
