import Cluster
import SWIM

extension Timeline {
    /// The release that made a recording. No other release can replay it.
    package static func release(of recording: [UInt8]) throws -> String { try NodeRecording.release(of: recording) }

    /// Replays an agent's recording.
    ///
    /// - Parameters:
    ///   - bytes: the recording, which may be forged.
    ///   - release: the release of this program.
    /// - Throws: an error that says on one line why the recording cannot be replayed.
    package init(replaying bytes: [UInt8], release: String) throws {
        do {
            let recording = try NodeRecording(bytes, release: release)
            if let size = recording.oversize {
                throw CheckpointError(
                    "the recording is empty, because the node's state takes \(size) bytes: set 'log.recording' to at least "
                        + "eight times that size")
            }
            var reader = RecordingReader(recording)
            self = try reader.play()
        } catch {
            throw error as? CheckpointError ?? CheckpointError("the recording is damaged")
        }
    }
}
