import MusterText

extension ExperimentReport: Encodable {
    /// Encodes the keys that the type's description names.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: AnyKey.self)
        try container.encode(name, forKey: AnyKey("experiment"))
        try container.encode(about, forKey: AnyKey("about"))
        try container.encode(parameter, forKey: AnyKey("parameter"))
        try container.encode(passed, forKey: AnyKey("passed"))
        try container.encode(wallSeconds, forKey: AnyKey("wall_seconds"))
        var list = container.nestedUnkeyedContainer(forKey: AnyKey("rows"))
        for row in rows {
            var object = list.nestedContainer(keyedBy: AnyKey.self)
            try object.encode(row.series, forKey: AnyKey("series"))
            try object.encode(row.x, forKey: AnyKey("x"))
            try object.encode(row.runs, forKey: AnyKey("runs"))
            var measured = object.nestedContainer(keyedBy: AnyKey.self, forKey: AnyKey("measured"))
            for (metric, summary) in row.measured {
                let inner = measured.superEncoder(forKey: AnyKey(metric.name))
                try summary.encode(to: inner)
                var unit = inner.container(keyedBy: AnyKey.self)
                try unit.encode(metric.unit, forKey: AnyKey("unit"))
            }
            var expected = object.nestedContainer(keyedBy: AnyKey.self, forKey: AnyKey("expected"))
            for (name, value) in row.expected where value.isFinite { try expected.encode(value, forKey: AnyKey(name)) }
        }
        var targets = container.nestedUnkeyedContainer(forKey: AnyKey("targets"))
        for target in self.targets {
            var object = targets.nestedContainer(keyedBy: AnyKey.self)
            try object.encode(target.name, forKey: AnyKey("name"))
            if let value = target.value, value.isFinite {
                try object.encode(value, forKey: AnyKey("value"))
            } else {
                try object.encodeNil(forKey: AnyKey("value"))
            }
            try object.encode(target.unit, forKey: AnyKey("unit"))
            try object.encode(target.boundText, forKey: AnyKey("bound"))
            try object.encode(target.isMet, forKey: AnyKey("passed"))
        }
    }
}
