import Foundation
import MusterAPI
import PlacementFiles
import Simulator

/// A file that `muster debug bundle` of any release has written.
struct SavedBundle {
    /// The keys that a replay needs.
    private struct Keys: Decodable {
        var node: String
        var release: String?
        var recording: Data?
    }

    private struct Stored: Decodable {
        var timeline: Timeline?
    }

    /// The largest bundle that is read, in bytes.
    private static let sizeLimit: Int = 1 << 30

    let path: String
    let json: Data
    private let recording: [UInt8]?

    init(path: String) throws {
        self.path = path
        do {
            json = try InputFile(path, limit: Self.sizeLimit).data
        } catch {
            throw CommandFailure("\(error)", status: Exit.usage)
        }
        guard let keys = try? JSONDecoder().decode(Keys.self, from: json), keys.release != nil || keys.recording != nil
        else {
            throw CommandFailure("\(path) was not written by 'muster debug bundle'", status: Exit.usage)
        }
        recording = keys.recording.map { Array($0) }
    }

    /// What a bundle tells of the time before it was written.
    enum Past {
        /// A recording of this release, replayed just now.
        case replayed(Timeline)
        /// The timeline that another release has stored.
        case stored(Timeline)
        /// Nothing, for this reason.
        case unknown(String)
    }

    /// Replays the recording if this release made it, and otherwise reads the stored timeline.
    func past() throws -> Past {
        var advice = "it has no recording either"
        if let recording {
            do {
                let release = try Timeline.release(of: recording)
                if release == MusterVersion.current {
                    return .replayed(try Timeline(replaying: recording, release: release))
                }
                advice = "to see its events, replay it with release \(release)"
            } catch {
                throw CommandFailure("\(path): \(error)", status: Exit.usage)
            }
        }
        do {
            guard let timeline = try JSONDecoder().decode(Stored.self, from: json).timeline else {
                return .unknown("it has no timeline; \(advice)")
            }
            _ = try RecordedRun([(path, timeline, true)])
            return .stored(timeline)
        } catch {
            return .unknown("its timeline is damaged, or has a later format; \(advice)")
        }
    }
}
