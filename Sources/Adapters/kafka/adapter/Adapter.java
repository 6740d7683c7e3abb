package muster.kafka;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;

/** Speaks for the partitions of a Kafka broker to the Muster agent beside it: a line of JSON for each line of JSON. */
public final class Adapter {
    private static final String USAGE =
        "usage: kafka --bootstrap HOST:PORT[,HOST:PORT...] [--command-config FILE] [--broker ID] [--home KAFKA_HOME]";

    private final Connection connection;
    private final Looks looks;
    private final Changes changes;
    /** Null until a command that runs without agents has sent a request. */
    private Standalone standalone;

    private Adapter(Connection connection) {
        this.connection = connection;
        looks = new Looks(connection);
        changes = new Changes(connection);
    }

    public static void main(String[] arguments) {
        Adapter adapter = null;
        try {
            adapter = new Adapter(Connection.from(arguments));
        } catch (IllegalArgumentException problem) {
            System.err.println(problem.getMessage() + "\n" + USAGE);
            System.exit(2);
        }
        // What a library prints must not stand among the answers.
        System.setOut(System.err);
        ChangePipes.serve(new Adapter(adapter.connection.forChanges()));
        adapter.serve(System.in, new FileOutputStream(FileDescriptor.out));
    }

    /** Answers requests until the input ends. Then the process exits, so that the agent never waits for a thread that has died. */
    void serve(InputStream input, OutputStream answers) {
        try {
            BufferedReader requests = new BufferedReader(new InputStreamReader(input, StandardCharsets.UTF_8));
            for (String line; (line = requests.readLine()) != null;) {
                answers.write(Json.write(answer(line)).getBytes(StandardCharsets.UTF_8));
                answers.write('\n');
            }
            exit(0);
        } catch (IOException | RuntimeException | Error problem) {
            problem.printStackTrace();
            exit(1);
        }
    }

    /** The pipes also close when a command is killed. */
    private void exit(int status) {
        try {
            if (standalone != null) standalone.leave();
        } catch (Exception problem) {
            System.err.println("the throttles stay as they are: " + connection.explain(problem));
        } finally {
            System.exit(status);
        }
    }

    /** Answers one request. What goes wrong is an answer, too: a new process would cost the agent seconds. */
    private Map<String, Object> answer(String line) {
        try {
            Map<String, Object> request = Json.read(line);
            switch (String.valueOf(request.get("do"))) {
                case "standalone":
                    connection.serveCommand();
                    if (standalone == null) standalone = new Standalone(connection);
                    return standalone.answer(request);
                case "look":
                    Request look = new Request(request);
                    if (look.isLast) {
                        new ThrottleRemoval(connection).run(looks.throttles());
                        return Map.of();
                    }
                    if (!Boolean.TRUE.equals(request.get("overview"))) return looks.look(look);
                    connection.serveCommand();
                    return new Overview(connection).look(look.contract);
                case "change": return begin(List.of(request), Throttle.of(request)).get(0);
                case "changes": return Map.of("answers", begin(Json.objects(request.get("changes")), Throttle.of(request)));
                case "disks":
                    if (standalone != null) standalone.requireLease();
                    return new DiskMoves(connection, request, standalone == null).answer();
                case "hand-over":
                    Map<String, Object> refusal = Map.of("refused", "Kafka cannot make its active controller step down");
                    return Map.of("answers", Collections.nCopies(Json.asList(request.get("groups")).size(), refusal));
                case "check": return Rights.check(connection);
                case "describe": return describe();
                default: return Map.of("failed", "this version does not support the request");
            }
        } catch (Exception problem) {
            return failed(problem);
        }
    }

    /** Begins changes. There is an answer to each, whatever goes wrong. */
    private List<Map<String, Object>> begin(List<Map<String, Object>> requests, Throttle throttle) {
        try {
            if (standalone != null) standalone.requireLease();
            return changes.begin(requests, throttle);
        } catch (Exception problem) {
            return Collections.nCopies(requests.size(), failed(problem));
        }
    }

    private Map<String, Object> failed(Exception problem) {
        // Else the connection is well: the request or the settings are wrong, or the own broker is not there.
        if (!(problem instanceof RuntimeException)) connection.close();
        return Map.of("failed", connection.explain(problem));
    }

    private Map<String, Object> describe() throws Exception {
        List<Node> brokers = connection.brokers();
        Node own = connection.own(brokers);
        Minimums settings = new Minimums();
        settings.read(connection.admin(), Set.of(), Set.copyOf(Looks.numbers(brokers)), true);
        String version = settings.versions().oldest().map(range -> " " + range.title).orElse("");
        String title = connection.isRedpanda() ? "Redpanda" : "Kafka" + version;
        Map<String, Object> answer = Json.object("broker", title, "node", own.idString());
        answer.put("hosts", brokers.stream().map(Node::host).distinct().sorted().collect(Collectors.toList()));
        if (own.rack() != null) answer.put("rack", own.rack());
        Map<String, Object> racks = Json.object();
        brokers.stream().filter(broker -> broker.rack() != null).sorted((one, other) -> one.id() - other.id())
            .forEach(broker -> racks.putIfAbsent(broker.host(), broker.rack()));
        if (!racks.isEmpty()) answer.put("racks", racks);
        return answer;
    }
}
