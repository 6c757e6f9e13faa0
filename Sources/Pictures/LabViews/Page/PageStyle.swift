/// Style sheets that evidence pages and the learner's pages share.
package enum PageStyle {
    /// For charts and timelines. The colours are those that the scenes' theme declares.
    package static let drawings: StaticString = """
        .drawing text { font: 12px 'DejaVu Sans Mono', ui-monospace, monospace; fill: var(--ink) }
        .drawing .head { font-weight: bold } .drawing .dim { fill: var(--dim) }
        .drawing .on, .drawing .off { fill: var(--card) }
        .drawing .grid { stroke: var(--rule) } .drawing .edge { stroke: var(--dim); fill: none }
        .drawing .box { fill: var(--soft); stroke: var(--rule) } .drawing .lane { stroke: var(--dim) }
        .drawing .event { stroke-dasharray: 5 3 }
        .c-ink { fill: var(--ink) } .c-grey { fill: var(--c5) }
        .drawing .hollow { fill: none; stroke: var(--bad); stroke-width: 1.5; stroke-dasharray: 4 2 }
        .drawing .ring { fill: var(--card); stroke: var(--ink); stroke-width: 1.5 } .drawing .hatch { fill: url(#hatch) }
        .drawing .cross { fill: none; stroke: var(--bad); stroke-width: 2 }
        .s-blue, .s-yellow, .s-pink, .s-green, .s-sky, .s-red { fill: none; stroke-width: 2 }
        .s-blue { stroke: var(--c1) } .s-yellow { stroke: var(--c4); stroke-dasharray: 8 3 }
        .s-pink { stroke: var(--c3); stroke-dasharray: 2 2 } .s-green { stroke: var(--c2); stroke-dasharray: 10 3 2 3 }
        .s-sky { stroke: var(--c6); stroke-dasharray: 5 2 } .s-red { stroke: var(--c5); stroke-dasharray: 1 3 }
        .fs-blue, .as-blue, .c-blue { fill: var(--c1) } .fs-yellow, .as-yellow, .c-yellow { fill: var(--c4) }
        .fs-pink, .as-pink, .c-pink { fill: var(--c3) } .fs-green, .as-green, .c-green { fill: var(--c2) }
        .fs-sky, .as-sky, .c-sky { fill: var(--c6) } .fs-red, .as-red { fill: var(--c5) } .c-red { fill: var(--bad) }
        .as-blue, .as-yellow, .as-pink, .as-green, .as-sky, .as-red { fill-opacity: .25 }
        """
}
