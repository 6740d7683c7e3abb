import CPages

extension History {
    /// The data for the page's script.
    private struct Script: Encodable {
        struct Row: Encodable {
            var y: Double
            var height: Double
        }

        var history: History
        /// By lane.
        var rows: [Row]
    }

    /// The history as a self-contained HTML page. It loads nothing from other files or servers.
    package func html() -> String {
        let drawing = HistoryDrawing(self)
        let rows = drawing.layout.rows.map { Script.Row(y: $0.y, height: $0.height) }
        let data = PageData(Script(history: self, rows: rows))
        let values = [
            "title": Markup.escape(title), "about": Markup.escape(about), "source": Markup.escape(source),
            "style": HistoryDrawing.style + String(cString: muster_replay_style()),
            "symbols": "<svg width=\"0\" height=\"0\">\(HistoryDrawing.symbols)</svg>",
            "verdict": verdict, "axis": drawing.axis(height: 20), "faults": drawing.faults(),
            "accounts": accountsMarkup, "nameWidth": Markup.number(nameWidth),
            "legend": drawing.legend.map { "<span><svg>\($0.shape)</svg> \($0.text)</span>" }.joined(
                separator: " "),
            "top": Markup.number(20 + drawing.layout.stripsHeight),
            "height": Markup.number(drawing.layout.height), "names": drawing.names(indent: 2), "plot": drawing.plot(),
            "data": data.json, "nonce": data.nonce, "script": String(cString: muster_replay_script()),
        ]
        let template = String(cString: muster_replay_page())
        let pieces = template.split(separator: "{{", omittingEmptySubsequences: false)
        return pieces.dropFirst().reduce(into: String(pieces[0])) { page, piece in
            let parts = piece.split(separator: "}}", maxSplits: 1, omittingEmptySubsequences: false)
            page += values[String(parts[0])] ?? ""
            page += parts[1]
        }
    }

    /// The width of the column of names, in rem.
    private var nameWidth: Double {
        let longest = lanes.map { max($0.name.count, $0.place.count) }.max() ?? 0
        return min(20, max(8, 1 + 0.46 * Double(longest)))
    }

    /// What the faults did. Of many, the page shows them on request.
    private var accountsMarkup: String {
        guard !accounts.isEmpty else { return "" }
        let parts = accounts.map { account in
            let lines = account.lines.map {
                "<dt>\(Markup.escape($0.label))</dt><dd><bdi>\(Markup.escape($0.text))</bdi></dd>"
            }
            return "<div><h3><bdi>\(Markup.escape(account.title))</bdi></h3><dl>\(lines.joined())</dl></div>"
        }
        let state = accounts.count <= 2 ? " open" : ""
        return #"<details id="accounts" class="panel"\#(state)><summary>Impact of each fault</summary>"#
            + parts.joined() + "</details>"
    }

    /// Whether all expectations were met, and the failed ones.
    private var verdict: String {
        let omitted =
            omittedMarks > 0 ? #"<p class="quiet">\#(omittedMarks) later changes are not shown.</p>"# : ""
        let praise = epoch == nil ? "All expectations were met." : "The replay gave the same results as the recordings."
        guard !breaches.isEmpty else { return #"<p id="verdict">\#(praise)</p>"# + omitted }
        let items = breaches.enumerated().map { index, breach in
            let place = breach.time == nil ? "" : #" data-breach="\#(index)""#
            let known = breach.knowledge.map { "<small><bdi>\(Markup.escape($0))</bdi></small>" }.joined()
            return
                "<li\(place)><bdi>\(Markup.escape(breach.name))</bdi>: <bdi>\(Markup.escape(breach.detail))</bdi>\(known)</li>"
        }
        let count = breaches.count == 1 ? "One expectation" : "\(breaches.count) expectations"
        return #"<p id="verdict" class="bad">\#(count) failed.</p><ul id="breaches">"# + items.joined() + "</ul>"
            + omitted
    }
}
