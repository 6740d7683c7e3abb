import MusterText
package import PacketSecurity
import SWIM
import SystemCalls

/// A node's own key, and the admission that an operator has signed for it: two files in the state directory.
///
/// `node.key` is made at the first start and never leaves the host. `admission` is put beside it, and can be replaced
/// while the node runs.
package struct IdentityFiles: Sendable {
    /// The identity that a node shows to others, and what is wrong with it.
    package struct Standing: Sendable {
        package var admission: Admission
        /// Why the others refuse the node, and what to do about it; nil if they do not.
        package var fault: String?
        /// A warning that the admission ends soon; nil if it does not.
        package var warning: String?
        /// The node's request for an admission, if it has a token and is not admitted.
        package var request: TokenRequest?
        /// Why that request was refused.
        package var refusal: TokenRefusal?
    }

    /// The node's own key.
    private let key: SigningKey
    private let member: PeerID
    private let directory: String
    private let name: String
    private let clusterName: String
    private let operators: [[UInt8]]
    private let tokenPath: String?

    /// How many seconds before its end an admission causes a warning.
    private static let notice: UInt64 = 14 * 86_400

    /// Reads the key of a node that has run before.
    package init(_ configuration: NodeConfiguration) throws {
        guard let member = try StateDirectory.memberID(in: configuration.stateDirectory) else {
            throw NodeError.contradiction(
                "no agent has run with \(configuration.stateDirectory) yet; start it first, because it generates its key on first start"
            )
        }
        try self.init(configuration, of: member, makesKey: false)
    }

    /// Reads a node's key.
    ///
    /// - Parameter makesKey: whether one is made if there is none.
    init(_ configuration: NodeConfiguration, of id: MemberID, makesKey: Bool) throws {
        member = PeerID(high: id.high, low: id.low)
        directory = configuration.stateDirectory
        name = configuration.name
        clusterName = configuration.clusterName
        operators = try configuration.identities?.operatorKeys() ?? []
        tokenPath = configuration.identities?.tokenPath
        let path = directory + "/node.key"
        key =
            makesKey && !Files.exists(path)
            ? try SigningKey.generate(at: path, for: .node) : try SigningKey(contentsOf: path, of: .node)
    }

    /// The path of the admission.
    package var admissionPath: String { directory + "/admission" }

    /// The member and key that an operator has to admit.
    package var holder: String { unsigned.holder }

    private var unsigned: Admission { Admission(member: member, key: key.publicKey, name: name) }

    /// Reads the admission, and the token if there is none.
    ///
    /// - Parameters:
    ///   - now: seconds since 1970.
    ///   - refusal: why the last token was refused, and its number.
    package func standing(at now: UInt64, after refusal: (number: UInt64, reason: TokenRefusal)? = nil) -> Standing {
        var standing = admissionStanding(at: now)
        // A node that is admitted does not need its token file any more.
        guard let fault = standing.fault, let tokenPath, Files.exists(tokenPath) else { return standing }
        let token: AdmissionToken
        do throws(NodeError) {
            token = try AdmissionToken(contentsOf: tokenPath)
        } catch {
            standing.fault = "\(error); \(fault)"
            return standing
        }
        standing.request = token.request(unsigned, to: ClusterID(name: clusterName))
        if let refusal, refusal.number == token.terms.number {
            standing.refusal = refusal.reason
            standing.fault =
                "this node is not admitted: \(refusal.reason.sentence); put another token into \(tokenPath), or \(advice)"
        } else {
            standing.fault =
                "this node has requested admission with the token in \(tokenPath), but has no response yet; "
                + "'node.seeds' must include the member whose 'security.operator_key' issued the token"
        }
        return standing
    }

    /// Saves an admission that was granted for a token. Returns false if it does not admit this node.
    func take(_ admission: Admission, at now: UInt64) throws(FileError) -> Bool {
        guard fault(of: admission, at: now) == nil else { return false }
        try Files.replace(admissionPath, with: Array("\(admission.text)\n".utf8))
        return true
    }

    /// What an operator can do to admit this node.
    private var advice: String {
        "run 'muster identity admit \(name) \(holder) --cluster \(clusterName) --key OPERATOR.key' where the operator's key "
            + "is, and write its output into \(admissionPath)"
    }

    private func admissionStanding(at now: UInt64) -> Standing {
        var standing = Standing(admission: unsigned)
        guard Files.exists(admissionPath) else {
            standing.fault = "no operator has admitted this node; \(advice)"
            return standing
        }
        let text: [UInt8]
        do throws(FileError) {
            text = try Files.read(admissionPath, limit: 1024)
        } catch {
            standing.fault = "the admission of this node cannot be used: \(error)"
            return standing
        }
        guard let admission = Admission(text: String(decoding: text, as: UTF8.self)) else {
            standing.fault = "\(admissionPath) is not an admission; \(advice)"
            return standing
        }
        if let fault = fault(of: admission, at: now) {
            standing.fault = "\(fault); \(advice)"
            return standing
        }
        standing.admission = admission
        if admission.end - now < IdentityFiles.notice {
            let days = (admission.end - now) / 86_400
            standing.warning = "this node's admission expires in \(days) day\(days == 1 ? "" : "s"); \(advice)"
        }
        return standing
    }

    /// Why the others would refuse this node with an admission; nil if they would not.
    private func fault(of admission: Admission, at now: UInt64) -> String? {
        if admission.holder != holder { return "\(admissionPath) admits another node" }
        if admission.name != name {
            return "\(admissionPath) admits \(admission.name), but this node is named \(name)"
        }
        if !admission.isSigned(by: operators, for: ClusterID(name: clusterName)) {
            return "\(admissionPath) is not signed by one of 'security.operators' for the cluster \(clusterName)"
        }
        return admission.end <= now ? "the admission of this node has expired" : nil
    }

    /// The identity that the node takes part with.
    func identity(showing admission: Admission, isRequired: Bool) -> NodeIdentity {
        NodeIdentity(key: key, admission: admission, operators: operators, isRequired: isRequired)
    }
}

extension IdentityConfiguration {
    /// The parsed keys of the operators.
    func operatorKeys() throws(NodeError) -> [[UInt8]] {
        var keys: [[UInt8]] = []
        for text in operators {
            guard let key = Hexadecimal.bytes(text), key.count == SigningKey.publicKeySize else {
                throw .contradiction("\"\(text)\" is not an operator's public key, which has 64 hexadecimal digits")
            }
            keys.append(key)
        }
        return keys
    }
}
