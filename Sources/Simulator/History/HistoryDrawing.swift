import MusterText

/// A ``History`` as shapes of SVG.
///
/// Horizontal positions are in percent. So a page can stretch the plot while shapes and texts keep their size.
struct HistoryDrawing {
    let history: History
    let layout: HistoryLayout

    init(_ history: History) {
        self.history = history
        layout = HistoryLayout(history)
    }

    /// The colours of all shapes, for light and dark backgrounds.
    static let style = """
        .ink { fill: #1b1f24 } .faint { fill: #5c6570 } .line { stroke: #d5dae0 } .down { fill: #8a94a0; fill-opacity: .3 }
        .shade { fill: #b07d10; fill-opacity: .12 } .strip { fill: #b07d10; fill-opacity: .35 } .edge { stroke: #b07d10 }
        .plan { fill: #3b78b0 } .hold { fill: #b07d10 } .copy { fill: #4c8f6b; fill-opacity: .75 }
        .suspected { fill: #b07d10; stroke: #b07d10 } .refuted { fill: #4c8f6b; stroke: #4c8f6b }
        .died { fill: #c2402f; stroke: #c2402f } .false { fill: #7c1158; stroke: #7c1158 }
        .left { fill: #8a94a0; stroke: #8a94a0 } .returned { fill: #3b78b0; stroke: #3b78b0 }
        .unrecorded { fill: url(#hatch) }
        .breach { stroke: #c2402f; stroke-width: 2 } .named { fill: #c2402f; fill-opacity: .1 }
        @media (prefers-color-scheme: dark) {
          .ink { fill: #e6e9ec } .faint { fill: #9aa4af } .line { stroke: #343b43 } .down { fill: #6b7580; fill-opacity: .4 }
          .shade { fill: #d9a83a } .strip { fill: #d9a83a } .edge { stroke: #d9a83a }
          .plan { fill: #5b9bd5 } .hold { fill: #d9a83a } .copy { fill: #4f9a72 }
          .suspected { fill: #d9a83a; stroke: #d9a83a } .refuted { fill: #5fb58a; stroke: #5fb58a }
          .died { fill: #ec6a58; stroke: #ec6a58 } .false { fill: #d65fae; stroke: #d65fae }
          .returned { fill: #5b9bd5; stroke: #5b9bd5 } .breach { stroke: #ec6a58 } .named { fill: #ec6a58 }
        }
        """

    /// The shapes of the marks, ten units wide and centred.
    static let symbols = """
        <defs>
        <path id="suspected" d="M0-5 5 0 0 5-5 0Z" fill-opacity=".25" stroke-width="1.5"/>
        <path id="refuted" d="M-4 0-1 3 4-4" fill="none" stroke-width="2.5"/>
        <path id="died" d="M-4-4 4 4M-4 4 4-4" fill="none" stroke-width="2.5"/>
        <path id="left" d="M-4 0H4" fill="none" stroke-width="3"/>
        <path id="returned" d="M-5 0H5M0-5V5" fill="none" stroke-width="2.5"/>
        <pattern id="hatch" width="6" height="6" patternUnits="userSpaceOnUse">
        <path d="M0 6 6 0" stroke="#8a94a0" stroke-opacity=".6"/></pattern>
        </defs>
        """

    /// The shapes, each 16 wide and 14 high, and what they mean.
    var legend: [(shape: String, text: String)] {
        let marks = [
            ("suspected", "suspected", "suspected"), ("refuted", "refuted", "refuted"),
            ("died", "died", "declared dead"),
            ("died", "false", "declared dead while up"), ("left", "left", "left"),
            ("returned", "returned", "alive again"),
        ]
        let spans =
            (history.epoch == nil ? [("strip", "fault")] : [("strip", "operation"), ("unrecorded", "not recorded")])
            + [("down", "not running"), ("plan", "plan"), ("hold", "moves blocked"), ("copy", "copy")]
        return marks.map { (##"<use href="#\##($0.0)" class="\##($0.1)" x="8" y="7"/>"##, $0.2) }
            + spans.map { (#"<rect class="\#($0.0)" y="3" width="14" height="8"/>"#, $0.1) }
    }

    /// Everything that happened.
    func plot() -> String {
        let lines = rows() + shades() + spans() + marks() + breaches()
        return lines.joined(separator: "\n")
    }

    /// The names of lanes and groups, beginning at a distance from the left.
    func names(indent: Double) -> String {
        var lines = layout.headings.map { heading in
            text(heading.text, indent, heading.row.y + 14, "faint", #"font-size="11" font-weight="600""#)
        }
        for (lane, row) in zip(history.lanes, layout.rows) where row.isNamed {
            lines.append(text(lane.name, indent + 6, row.y + row.height / 2 + 4, "ink", #"font-size="12""#))
        }
        return lines.joined(separator: "\n")
    }

    /// The lines of the timeline, drawn above the lanes.
    func faults() -> String {
        zip(history.faults, layout.strips).map { fault, strip in
            let (x, isLate) = (percent(fault.from), fault.from > history.end / 10 * 8)
            let end = Markup.number(strip.y + strip.height)
            let shape =
                fault.to > fault.from
                ? rectangle("strip", fault.from, fault.to, strip)
                : #"<line class="edge" x1="\#(x)" x2="\#(x)" y1="\#(Markup.number(strip.y))" y2="\#(end)" stroke-width="2"/>"#
            return shape + #"<text class="ink" x="\#(x)" dx="\#(isLate ? -4 : 4)" y="\#(Markup.number(strip.y + 10))" "#
                + #"font-size="10.5"\#(isLate ? #" text-anchor="end""# : "")>\#(Markup.escape(fault.text))</text>"#
        }.joined(separator: "\n")
    }

    /// The time axis along the top, with grid lines down to `height`.
    func axis(height: Double) -> String {
        let seconds = Double(history.end) / 1e9
        guard seconds > 0 else { return "" }
        let step = AxisRange.niceStep(for: seconds, count: 8)
        return stride(from: 0, through: seconds - step / 2, by: step).map { time in
            let x = NumberText.fixed(time / seconds * 100, 3)
            return #"<line class="line" x1="\#(x)%" x2="\#(x)%" y1="16" y2="\#(Markup.number(height))"/>"#
                + #"<text class="faint" x="\#(x)%" dx="3" y="12" font-size="11">\#(NumberText.short(time)) s</text>"#
        }.joined(separator: "\n")
    }

    private func rows() -> [String] {
        let named = history.firstBreach?.lanes ?? []
        return zip(history.lanes.indices, layout.rows).compactMap { lane, row in
            if named.contains(lane) { return rectangle("named", 0, history.end, row) }
            let middle = Markup.number(row.y + row.height / 2)
            return row.isNamed ? #"<line class="line" x1="0" x2="100%" y1="\#(middle)" y2="\#(middle)"/>"# : nil
        }
    }

    private func shades() -> [String] {
        history.faults.filter { $0.to > $0.from }.flatMap { fault in
            shaded(fault.lanes).map { rectangle("shade", fault.from, fault.to, $0) }
        }
    }

    /// The rows of some lanes, adjacent ones merged. If there are no lanes, one row for all.
    private func shaded(_ lanes: [Int]) -> [HistoryLayout.Row] {
        guard !lanes.isEmpty, lanes.count < history.lanes.count else {
            return [HistoryLayout.Row(y: 0, height: layout.height, isNamed: false)]
        }
        let chosen = Set(lanes)
        return layout.order.filter(chosen.contains).reduce(into: []) { result, lane in
            let row = layout.rows[lane]
            if let last = result.last, last.y + last.height >= row.y {
                result[result.count - 1].height = row.y + row.height - last.y
            } else {
                result.append(row)
            }
        }
    }

    private func spans() -> [String] {
        history.spans.map { span in
            var row = layout.rows[span.lane]
            if row.isNamed, span.kind == .unrecorded {
                (row.y, row.height) = (row.y + row.height * 0.35, row.height * 0.3)
            } else if row.isNamed, span.kind != .down {
                let place: Double = span.kind == .plan ? 0.1 : span.kind == .hold ? 0.35 : 0.65
                (row.y, row.height) = (row.y + row.height * place, row.height * (span.kind == .hold ? 0.12 : 0.25))
            }
            return rectangle(span.kind.rawValue, span.from, span.to, row, title: title(of: span))
        }
    }

    private func marks() -> [String] {
        history.marks.map { mark in
            let row = layout.rows[mark.lane]
            let kind = mark.isFalse && mark.kind == .died ? "false" : mark.kind.rawValue
            let (x, y) = (percent(mark.from), Markup.number(row.y + row.height / 2))
            guard row.isNamed else {
                return #"<rect class="\#(kind)" stroke="none" x="\#(x)" y="\#(Markup.number(row.y))" width="2" "#
                    + #"height="\#(Markup.number(row.height))"/>"#
            }
            var line = ##"<use href="#\##(mark.kind.rawValue)" class="\##(kind)" x="\##(x)" y="\##(y)">"##
            line += "<title>\(Markup.escape(title(of: mark)))</title></use>"
            guard mark.to > mark.from else { return line }
            return #"<line class="\#(kind)" x1="\#(x)" x2="\#(percent(mark.to))" y1="\#(y)" y2="\#(y)"/>"# + line
        }
    }

    private func breaches() -> [String] {
        guard let time = history.firstBreach?.time else { return [] }
        let x = percent(time)
        return [#"<line class="breach" x1="\#(x)" x2="\#(x)" y1="0" y2="100%"/>"#]
    }

    private func title(of span: History.Span) -> String {
        let name = history.lanes[span.lane].name
        let what =
            switch span.kind {
            case .down, .unrecorded: span.texts.joined()
            case .plan: "has a plan with \(span.count) move\(span.count == 1 ? "" : "s")"
            case .hold: "has blocked moves: \(span.texts[0])\(span.count == 1 ? "" : ", and later for other reasons")"
            case .copy: span.count == 1 ? "copies \(span.texts[0])" : "copies \(span.count) replicas"
            }
        return "\(name) \(what), \(moment(span.from)) to \(moment(span.to))"
    }

    private func title(of mark: History.Mark) -> String {
        let what = mark.kind == .died ? "declared dead" : mark.kind == .returned ? "alive again" : mark.kind.rawValue
        return
            "\(history.lanes[mark.lane].name) \(what) at \(moment(mark.from)); nodes that saw it: \(mark.count)"
    }

    private func moment(_ time: UInt64) -> String {
        history.epoch.map { WallClock.text($0 &* 1_000_000 &+ time) } ?? Quantity.seconds(time)
    }

    private func percent(_ time: UInt64) -> String {
        NumberText.fixed(Double(time) / Double(max(1, history.end)) * 100, 3) + "%"
    }

    private func rectangle(
        _ name: String, _ from: UInt64, _ to: UInt64, _ row: HistoryLayout.Row, title: String? = nil
    ) -> String {
        let width = percent(to - from)
        let shape =
            #"<rect class="\#(name)" x="\#(percent(from))" width="\#(width)" y="\#(Markup.number(row.y))" "#
            + #"height="\#(Markup.number(row.height))""#
        return title.map { "\(shape)><title>\(Markup.escape($0))</title></rect>" } ?? "\(shape)/>"
    }

    private func text(_ text: String, _ x: Double, _ y: Double, _ name: String, _ attributes: String) -> String {
        #"<text class="\#(name)" x="\#(Markup.number(x))" y="\#(Markup.number(y))" \#(attributes)>"#
            + "\(Markup.escape(text))</text>"
    }
}
