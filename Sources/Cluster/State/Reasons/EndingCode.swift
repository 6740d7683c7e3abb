/// Why an operation has ended.
enum EndingCode: String, RuleCode {
    /// It has had its effect.
    case done
    /// It cannot have its effect any more.
    case void
    /// An operator has resumed plans.
    case resumed
    /// A later operation or event has replaced it.
    case superseded
    /// The maintenance window has ended.
    case windowOver = "window-over"
    /// Its node is no member any more.
    case nodeGone = "node-gone"
    /// The node whose loss it has confirmed is alive.
    case nodeBack = "node-back"
}
