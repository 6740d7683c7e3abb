import Cluster
import TestSupport
import Testing

@testable import Muster

@Suite(.realTime) struct HostWatchTests {
    @Test(arguments: [
        ("USEC=1000060000000\nWARN_WALL=1\nMODE=reboot\n", HostStatus.Shutdown.imminent),
        ("USEC=1086400000000\nWARN_WALL=1\nMODE=poweroff\n", .later),
        ("USEC=5\nMODE=reboot\n", .imminent), ("USEC=18446744073709551615\n", .later), ("USEC=soon\n", .imminent),
    ])
    func systemdsScheduleIsRead(text: String, shutdown: HostStatus.Shutdown) {
        #expect(HostWatch.shutdown(in: text, unixMilliseconds: 1_000_000_000) == shutdown)
    }
}
