import Dispatch
import Foundation
import Logging
import Muster
import MusterAPI
import MusterText
import SidecarConfiguration
import SystemCalls

/// Reaches a broker through a program that is run repeatedly, never twice at the same time.
///
/// Each run gets all desired steps on its standard input, and prints all replicas of the broker. The program runs at
/// every interval, and at once when the desired steps change. Runs that became due during a long one are merged into
/// one. A failed run changes nothing: the output of the last successful run stays valid until it expires.
struct ExecDriver: BrokerDriver {
    var endsWithNode: Bool { false }
    let exchange: BrokerExchange
    let command: BrokerCommand
    let interval: Duration
    let logger: Logger

    func run(_ context: BrokerContext) async throws {
        exchange.attach(context)
        defer { exchange.end() }
        // Requests for a run that arrive during a run are merged into one.
        let (wishes, wish) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        await withTaskGroup { group in
            group.addTask { await exchange.keepTime() }
            group.addTask {
                while !Task.isCancelled {
                    wish.yield()
                    try? await Task.sleep(for: interval)
                }
            }
            group.addTask {
                var failures = FailureLog()
                let queue = DispatchQueue(label: "muster.exec")
                for await _ in wishes { await look(on: queue, &failures) }
            }
            for await steps in context.desired {
                exchange.desire(steps)
                wish.yield()
            }
            group.cancelAll()
        }
    }

    /// Runs the command once.
    private func look(on queue: DispatchQueue, _ failures: inout FailureLog) async {
        // A request may be left when the driver stops.
        guard !Task.isCancelled, let request = exchange.request() else { return }
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        guard let input = try? encoder.encode(request) else { preconditionFailure("a request is always encodable") }
        let run = await command.run(input: Array(input) + [UInt8(ascii: "\n")], on: queue)
        guard !Task.isCancelled else { return }
        do throws(BrokerCommandFailure) {
            try take(try run.output.get())
            if failures.end() { logger.info("the command has recovered") }
        } catch {
            exchange.noteFailure(error.word, error.description(with: run.errors))
            guard failures.begin(error.word) else { return }
            logger.warning(
                "the command failed",
                metadata: ["error": "\(error)", "stderr": "\(BrokerCommandFailure.printable(run.errors))"])
        }
    }

    private func take(_ output: [UInt8]) throws(BrokerCommandFailure) {
        do throws(ContractViolation) {
            let reply = try ContractMessage.read(ExecReply.self, from: Data(output))
            do throws(BrokerRefusal) {
                try exchange.accept(reply)
            } catch {
                throw ContractViolation("the reply", error.problem.description)
            }
        } catch {
            throw .badOutput(error.description)
        }
    }
}
