"""A headless Chromium, for the checks of pages. Needs Debian's chromium."""
import base64
import json
import os
import shutil
import subprocess
import time
from pathlib import Path

from agents_on_loopback import Failure, plain_environment

# What a page with many members takes a busy machine.
PATIENCE = 60


class Browser:
    """A headless Chromium with one page, spoken to over two pipes."""

    def __init__(self, folder: Path, pictures: Path) -> None:
        program = shutil.which("chromium")
        if not program:
            raise Failure("chromium is not installed: apt-get install chromium")
        self.pictures = pictures
        self.last = 0
        self.complaints: list[str] = []
        (theirs, ours), (answers, other) = os.pipe(), os.pipe()
        # It reads from the file descriptor 3 and writes to 4.
        self.child = subprocess.Popen(
            ["bash", "-c", f'exec "$@" 3<&{theirs} 4>&{other}', "bash", program, "--headless", "--no-sandbox", "--disable-gpu",
             "--hide-scrollbars", "--disable-background-networking", "--remote-debugging-pipe",
             f"--user-data-dir={folder}/chromium"],
            pass_fds=[theirs, other], env=plain_environment(), stderr=subprocess.DEVNULL)
        os.close(theirs)
        os.close(other)
        self.writer, self.reader = os.fdopen(ours, "wb"), os.fdopen(answers, "rb")
        self.received = b""
        self.session: dict[str, str] = {}
        target = self.ask("Target.createTarget", url="about:blank")["targetId"]
        self.session = {"sessionId": self.ask("Target.attachToTarget", targetId=target, flatten=True)["sessionId"]}
        for domain in ("Page", "Runtime", "Log"):
            self.ask(f"{domain}.enable")

    def ask(self, method: str, **parameters: object) -> dict:
        """What the browser answers. What it complains of meanwhile is kept."""
        self.last += 1
        request = {"id": self.last, "method": method, "params": parameters} | self.session
        self.writer.write(json.dumps(request).encode() + b"\0")
        self.writer.flush()
        while True:
            message = self.next()
            if message.get("method") in ("Runtime.exceptionThrown", "Log.entryAdded"):
                self.complaints.append(json.dumps(message["params"]))
            if message.get("id") == self.last:
                if "error" in message:
                    raise Failure(f"{method}: {message['error']}")
                return message["result"]

    def next(self) -> dict:
        while b"\0" not in self.received:
            more = os.read(self.reader.fileno(), 1 << 20)
            if not more:
                raise Failure("the browser has ended")
            self.received += more
        message, _, self.received = self.received.partition(b"\0")
        return json.loads(message)

    def open(self, url: str) -> None:
        self.ask("Page.navigate", url=url)

    def value(self, expression: str) -> str:
        return self.ask("Runtime.evaluate", expression=expression)["result"].get("value", "")

    def see(self, what: str, *texts: str) -> None:
        """Waits until the page shows all that."""
        deadline = time.monotonic() + PATIENCE
        while missing := [text for text in texts if text not in self.value("document.body.innerText")]:
            if time.monotonic() > deadline:
                raise Failure(f"{what}: the page does not show {missing}:\n{self.value('document.body.innerText')[:4000]}")
            time.sleep(0.2)
        print(f"{what}: seen")

    def expect(self, what: str, expression: str, wanted: object) -> None:
        """Waits until an expression has a value."""
        deadline = time.monotonic() + PATIENCE
        while (found := self.value(expression)) != wanted:
            if time.monotonic() > deadline:
                raise Failure(f"{what}: {expression} is {found!r} instead of {wanted!r}")
            time.sleep(0.2)
        print(f"{what}: seen")

    def press(self, key: str, code: int = 0) -> None:
        """The browser's own controls need the key's code."""
        text = {"Enter": "\r", " ": " "}.get(key, key if len(key) == 1 else "")
        for kind in ("keyDown", "keyUp"):
            self.ask("Input.dispatchKeyEvent", type=kind, key=key, windowsVirtualKeyCode=code, text=text if kind == "keyDown" else "")

    def click(self, selector: str) -> None:
        """With the mouse, so that the element has to be visible. A link that wraps is clicked on its first line."""
        point = json.loads(self.value(f"""(() => {{
            const element = document.querySelector({json.dumps(selector)});
            element.scrollIntoView({{block: "center", inline: "nearest"}});
            const box = element.getClientRects()[0];
            return JSON.stringify({{x: box.x + box.width / 2, y: box.y + box.height / 2}});
        }})()""") or "null")
        if not point:
            raise Failure(f"the page has no {selector}")
        for kind in ("mousePressed", "mouseReleased"):
            self.ask("Input.dispatchMouseEvent", type=kind, button="left", clickCount=1, **point)

    def picture(self, name: str, width: int, height: int, is_dark: bool = False) -> None:
        scheme = {"name": "prefers-color-scheme", "value": "dark" if is_dark else "light"}
        self.ask("Emulation.setEmulatedMedia", features=[scheme])
        self.ask("Emulation.setDeviceMetricsOverride", width=width, height=height, deviceScaleFactor=1, mobile=width < 600)
        self.value("scrollTo(0, 0)")
        time.sleep(0.5)
        data = self.ask("Page.captureScreenshot")["data"]
        (self.pictures / f"{name}.png").write_bytes(base64.b64decode(data))
