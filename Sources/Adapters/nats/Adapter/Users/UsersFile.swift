/// The users that the adapter logs in as.
///
/// The first line is the address of a user of the system account. Each further line has an account's name and the address
/// of one of its users. Empty lines and comments do not count.
struct UsersFile {
    /// A line with a user. A wrong address fails only the requests that need this user.
    struct Entry {
        /// Where the line is, for messages. They never quote it, because any part of a wrong line may be a secret.
        var place: String
        /// The address; nil if it cannot be read.
        var login: Login?
    }

    let path: String
    let system: Entry
    /// By the account's name.
    private(set) var accounts: [String: Entry] = [:]

    init(path: String, bytes: [UInt8]) throws(Failure) {
        guard !bytes.contains(0) else { throw Failure("\(path) looks like UTF-16: save it as UTF-8") }
        let content = bytes.starts(with: [0xEF, 0xBB, 0xBF]) ? bytes.dropFirst(3) : bytes[...]
        let lines = content.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).enumerated()
            .map { (place: "line \($0 + 1) of \(path)", bytes: $1.trimmed) }
            .filter { !$0.bytes.isEmpty && $0.bytes.first != UInt8(ascii: "#") }
        guard let first = lines.first else {
            throw Failure(
                "\(path) has no user; start it with a system account user: nats://USER:PASSWORD@HOST:PORT")
        }
        self.path = path
        system = Entry(place: first.place, login: Login(first.bytes))
        for (place, line) in lines.dropFirst() {
            let account = line.prefix { !$0.isSpace }
            let address = line[account.endIndex...].trimmed
            guard !address.isEmpty, account.firstRange(of: "://".utf8) == nil else {
                throw Failure("\(place): expected an account name, a space, and the URL of one of its users")
            }
            accounts[String(decoding: account, as: UTF8.self)] = Entry(place: place, login: Login(address))
        }
    }
}

extension ArraySlice<UInt8> {
    /// The bytes without white space at either end.
    var trimmed: ArraySlice<UInt8> {
        var bytes = drop(while: \.isSpace)
        while bytes.last?.isSpace == true { bytes.removeLast() }
        return bytes
    }
}
