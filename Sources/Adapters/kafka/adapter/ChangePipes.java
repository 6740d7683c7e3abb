package muster.kafka;

import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Serves changes on descriptors 3 and 4, so that the agent needs no second JVM. */
final class ChangePipes {
    private ChangePipes() {}

    /** @param adapter needs a connection of its own, because a broker handles the requests of one connection in order. */
    static void serve(Adapter adapter) {
        if (!"1".equals(System.getenv("MUSTER_CHANGE_PIPES"))) return;
        try {
            InputStream requests = new FileInputStream("/proc/self/fd/3");
            OutputStream answers = new FileOutputStream("/proc/self/fd/4", true);
            answers.write("ready\n".getBytes(StandardCharsets.UTF_8));
            new Thread(() -> adapter.serve(requests, answers), "changes").start();
        } catch (IOException problem) {
            // Java has to reopen the pipes, which only the agent's user may do. The agent then starts a second instance.
        }
    }
}
