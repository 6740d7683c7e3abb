"""The status page while brokers and agents fail separately."""
import json
import sys
import time
from pathlib import Path

import page_broker
from agents_on_loopback import Agents, Child, Failure, get, wait_for
from headless_browser import Browser


def expect_node(browser: Browser, name: str, card: str, broker: str, agent: str) -> None:
    """`card` has the tone and the words."""
    browser.expect(f"{name}: {card}", f"""(() => {{
        const card = document.querySelector("#picture [data-key='node:{name}']");
        const row = [...document.querySelectorAll("#members tbody tr")].find((each) => each.cells[0].textContent === "{name}");
        const signs = [...row.querySelectorAll(".sign")].map((each) => each.textContent);
        return [card.dataset.tone + " " + card.querySelector(".node-state").textContent, ...signs].join("; ");
    }})()""", f"{card}; {broker}; {agent}")


def with_failing_brokers(browser: Browser, program: Path, folder: Path, children: list[Child]) -> None:
    folder.mkdir()
    agents = Agents(
        program, folder, voters="n1, n2, n3", names=page_broker.NAMES, topics=[], placement=", act: on-events, recover_after: 15m",
        adapter=f"{sys.executable}, -B, {page_broker.__file__}, {folder}")
    children += agents.children.values()
    wait_for("the agent's start", children, lambda: get(agents.url("n1", "/livez")))
    browser.open(agents.url("n1", "/"))
    browser.see("disks", "/data1 69% full", "/data2 0% full, cordoned", "/data3 failed", "Between the disks of n1: 7 moves, 448 MiB")
    browser.see("a cluster that tolerates a failure beside its failed disk", "Nothing more stops.")
    browser.picture("disks", 1440, 1300)

    (folder / "n5.down").touch()
    expect_node(browser, "n5", "bad broker down", "down", "up")
    browser.expect("its fault, once", "document.querySelector('#faults').innerText.split('n5 is not responding').length - 1", 1)
    browser.picture("broker-down", 1440, 1300)
    # The banner stays the same, and the number of members too.
    (folder / "n4.down").touch()
    expect_node(browser, "n4", "bad broker down", "down", "up")
    if "No in-sync replica is left" not in browser.value("document.querySelector('#outages').innerText"):
        raise Failure("the outages are older than the second failure")
    browser.picture("second-failure", 1440, 1300)
    (folder / "n4.down").unlink()

    def is_flapping() -> bool:
        return any(hold["rule"] == "flapping" for hold in json.loads(get(agents.url("n1", "/v1/status")))["coordination"]["holds"])

    for _ in range(6):
        (folder / "n5.down").unlink()
        browser.expect("n5's return", "document.querySelector(\"[data-key='node:n5'] .node-state\").textContent", "up")
        time.sleep(3)
        if is_flapping():
            break
        (folder / "n5.down").touch()
        expect_node(browser, "n5", "bad broker down", "down", "up")
    expect_node(browser, "n5", "watch up", "up", "up")
    browser.picture("flapping", 1440, 1300)

    agents.children["n6"].kill()
    children.remove(agents.children["n6"])
    expect_node(browser, "n6", "watch agent down", "up", "down")
    browser.picture("agent-down", 1440, 1300)
    (folder / "n6.down").touch()
    expect_node(browser, "n6", "bad down", "down", "down")
    browser.picture("both-down", 1440, 1300)
