"""A run in time, as one HTML file without scripts. The pointer shows the details of each mark."""
import html
import itertools
import math
from collections.abc import Iterator

from history import History
from judge import Breach, troubles

LEFT, SCALE, ROW = 170, 3.0, 16
STYLE = """
body { font: 14px system-ui, sans-serif; margin: 2em; color: #222 } li { color: #b71c1c }
svg text { font-size: 11px; fill: #222 } svg .title { font-weight: bold }
.yes { fill: #2e8b57 } .no { fill: #e3a008 } .bad { fill: #d32f2f } .fault { fill: #b39ddb } .order { fill: #90caf9 } .mute { fill: #bbb }
.move { fill: #1565c0 } .lead { fill: #222 } .grid { stroke: #e4e4e4 } .breach { stroke: #d32f2f; stroke-dasharray: 4 3 }
"""


class Chart:
    """Rows of marks over one axis of time."""

    def __init__(self, end: float) -> None:
        self.end = end
        self.y = 8
        self.parts: list[str] = []

    def row(self, name: str, style: str = "") -> None:
        self.y += ROW + 8 * bool(style)
        self.parts.append(f'<text x="0" y="{self.y + 10}" class="{style}">{html.escape(name if style else name[:26])}</text>')

    def mark(self, begin: float, end: float, style: str, text: str, label: str = "") -> None:
        x, width = LEFT + begin * SCALE, max(1.5, (min(end, self.end) - begin) * SCALE)
        self.parts.append(
            f'<rect x="{x:.1f}" y="{self.y}" width="{width:.1f}" height="{ROW - 3}" class="{style}">'
            f"<title>{begin:.1f} s: {html.escape(text)}</title></rect>")
        if label and width > 20:
            self.parts.append(f'<text x="{x + 2:.1f}" y="{self.y + 10}" pointer-events="none">{html.escape(label[:int(width / 6)])}</text>')

    def latency(self, history: History) -> None:
        """The slowest write of each second, on a logarithmic axis."""
        slowest: dict[int, float] = {}
        for begin, end, _ in itertools.chain(*(messages.attempts for messages in history.messages.values())):
            slowest[int(begin)] = max(slowest.get(int(begin), 0.001), end - begin)
        self.y += 110
        for power, name in enumerate(["1 ms", "10 ms", "100 ms", "1 s", "10 s"]):
            y = self.y - 22 * power
            self.parts.append(f'<text x="{LEFT - 45}" y="{y + 3}">{name}</text><path d="M{LEFT} {y}h{self.end * SCALE:.0f}" class="grid"/>')
        points = " ".join(
            f"{LEFT + second * SCALE:.0f},{self.y - 22 * math.log10(seconds * 1000):.0f}" for second, seconds in sorted(slowest.items()))
        self.parts.append(f'<polyline points="{points}" fill="none" stroke="#1565c0"/>')

    def svg(self, breaches: list[Breach]) -> str:
        grid = [
            f'<path d="M{LEFT + second * SCALE} 16V{self.y}" class="grid"/><text x="{LEFT + second * SCALE}" y="12">{second} s</text>'
            for second in range(0, int(self.end), 30)]
        lines = [f'<path d="M{LEFT + breach.second * SCALE:.1f} 16V{self.y}" class="breach"/>' for breach in breaches]
        return "\n".join([f'<svg width="{LEFT + self.end * SCALE + 40:.0f}" height="{self.y + 10}">', *grid, *self.parts, *lines, "</svg>"])


def changes(history: History, name: str) -> Iterator[tuple[float, str, str]]:
    """When a group got a replica or a leader."""
    views = [(look.time, look.groups[name]) for look in history.looks if name in look.groups and look.groups[name].leader]
    for (_, old), (time, new) in itertools.pairwise(views):
        if set(new.members) - set(old.members):
            yield time, "move", f"{' '.join(old.members)} → {' '.join(new.members)}"
        elif new.leader != old.leader:
            yield time, "lead", f"leader {old.leader} → {new.leader}"


def render(title: str, history: History, breaches: list[Breach]) -> str:
    chart = Chart(history.end)
    chart.row("Faults (violet), stops by the operator (blue), a starved node (grey)", "title")
    for node in sorted({node for fault in history.faults for node in fault.nodes}):
        chart.row(node)
        for fault in sorted(history.faults, key=lambda fault: fault.begin - fault.end):
            if node in fault.nodes:
                style = "fault" if fault.is_drawn else "mute" if fault.kind == "starve" else "order"
                chart.mark(fault.begin, fault.end, style, str(fault), f"{fault.kind} {fault.part}")
    chart.row("Muster's answers: yes (green), no (amber), none (grey)", "title")
    for command in ("health", "plan wait", "/readyz", "operator"):
        chart.row(command)
        for answer in history.orders if command == "operator" else [each for each in history.answers if each.command.startswith(command)]:
            style = "yes" if answer.status == 0 else "mute" if answer.status in (1, 124) else "no"
            text = f"{answer.at}$ {answer.command} → {answer.status}\n{answer.text[-300:]}"
            chart.mark(answer.begin, answer.end, style, text, answer.command if command == "operator" else "")
    chart.row("What the brokers say: whole (green), not whole (amber), no quorum (red)", "title")
    chart.row("all groups")
    for look, following in itertools.pairwise(history.looks):
        found = sorted(f"{name or 'alarm'}: {text}" for name, text in troubles(look, history))
        chart.mark(look.time, following.time, "bad" if not look.has_quorum else "no" if found else "yes", "\n".join(found) or "whole")
    chart.row("Groups: failed writes (red), a new replica (blue), a new leader (black)", "title")
    for name, messages in sorted(history.messages.items()):
        chart.row(name)
        for begin, end, is_confirmed in messages.attempts:
            if not is_confirmed:
                chart.mark(begin, end, "bad", "a write failed")
        for time, style, text in changes(history, name):
            chart.mark(time, time + (style == "move"), style, text)
    chart.row("The slowest write of each second", "title")
    chart.latency(history)
    verdict = "".join(f"<li>{html.escape(str(breach))}</li>" for breach in breaches)
    return f"""<!doctype html>
<html lang="en"><meta charset="utf-8"><title>{html.escape(title)}</title><style>{STYLE}</style>
<h1>{html.escape(title)}</h1>
{f"<ul>{verdict}</ul>" if breaches else "<p>The judge found no broken promise.</p>"}
{chart.svg(breaches)}
</html>
"""
