import MusterAPI

extension Problem {
    static let nodeNotRunning = Problem(type: "not-serving", title: "the node is starting or stopping", status: 503)
}
