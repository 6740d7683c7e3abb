import ArgumentParser

/// `muster plan`.
struct PlanCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "plan",
        abstract: "Show and control the moves of replicas, or plan them for a cluster in a file.",
        discussion: """
            'show' and 'wait' ask this host's agent about the present plan. 'approve', 'pause', 'resume', 'cancel', 'rollback' and \
            'confirm' control it.

            The other commands need no agent, and change nothing. They read a cluster from a file: Muster's JSON, the JSON of \
            kafka-reassign-partitions, or the output of kafka-topics --describe.

            EXAMPLES
              muster plan show --watch
              muster plan wait --timeout 10m
              muster plan pause
              muster plan --cluster cluster.json
              muster plan --cluster cluster.json --exact --output json > plan.json
              muster plan --cluster topics.txt --brokers brokers.txt --kafka-dir waves/
              muster plan --cluster topics.txt --brokers brokers.txt --drain 3 --weight 4=2
              muster plan simulate --cluster cluster.json -e -rack:r2 -e +node:r1

            EXIT STATUS of the commands that read a file
              0 nothing to do
              1 wrong input
              2 there are moves to make
              3 no moves to make, but these nodes and limits cannot meet every requirement
              4 a partition has lost all its replicas, or all that were in sync
            """,
        subcommands: [
            Make.self, Show.self, Wait.self, Approve.self, Pause.self, Resume.self, Cancel.self, Rollback.self,
            Confirm.self,
            Score.self, Simulate.self, Explain.self, Diff.self,
        ],
        defaultSubcommand: Make.self)
}
