/// Style sheets that the learner's pages, evidence pages and SVG files share.
package enum Theme {
    /// `--c1` to `--c6` are the owners' colours for shapes, and `--t1` to `--t6` for text. `--q1` to `--q6` are for queries.
    /// Text has a contrast of at least 4.5 to 1.
    package static let colours: StaticString = """
        :root { color-scheme: light dark;
          --sans: Inter, system-ui, sans-serif; --mono: 'JetBrains Mono', ui-monospace, monospace;
          --paper: #f6f7f9; --card: #fff; --soft: #eef1f5; --rule: #d5dbe4; --ink: #151a23; --dim: #566173;
          --accent: #2f4fd8; --tint: #e9edff; --on-accent: #fff;
          --good: #117347; --good-tint: #e2f5eb; --warn: #8c5408; --warn-tint: #fdf1dc;
          --bad: #c02437; --bad-tint: #fde8ea;
          --c1: #3a6be4; --c2: #0b847e; --c3: #8f4fd8; --c4: #ab6700; --c5: #5f7694; --c6: #137fab;
          --q1: #3b3f99; --q2: #567a0f; --q3: #b5338f; --q4: #8a5636; --q5: #17564a; --q6: #7d6288;
          --t1: #2c5ad0; --t2: #08736d; --t3: #7f3cca; --t4: #915700; --t5: #506683; --t6: #0c6d94 }
        @media screen and (prefers-color-scheme: dark) { :root {
          --paper: #0d1118; --card: #161c27; --soft: #1f2735; --rule: #323e53; --ink: #e8ecf4; --dim: #9ba8bd;
          --accent: #8ea6ff; --tint: #212b4d; --on-accent: #0d1118;
          --good: #5fd39a; --good-tint: #143225; --warn: #f0b75c; --warn-tint: #3a2c12;
          --bad: #ff7f8c; --bad-tint: #3d1a20;
          --c1: #6b95ff; --c2: #2cc5bb; --c3: #b98af2; --c4: #f0ad45; --c5: #93a8c4; --c6: #56bdea;
          --q1: #b4b7ff; --q2: #a9cf54; --q3: #f08bd3; --q4: #d6a482; --q5: #a5e3cf; --q6: #e3d97f;
          --t1: #86a8ff; --t2: #2cc5bb; --t3: #c39af5; --t4: #f0ad45; --t5: #93a8c4; --t6: #56bdea } }
        """

    /// A colour class sets `--k` for shapes, `--kt` for light fills and `--kx` for text.
    package static let scenes: StaticString = """
        .k1 { --k: var(--c1); --kx: var(--t1) } .k2 { --k: var(--c2); --kx: var(--t2) }
        .k3 { --k: var(--c3); --kx: var(--t3) } .k4 { --k: var(--c4); --kx: var(--t4) }
        .k5 { --k: var(--c5); --kx: var(--t5) } .k6 { --k: var(--c6); --kx: var(--t6) }
        .q1 { --k: var(--q1) } .q2 { --k: var(--q2) } .q3 { --k: var(--q3) }
        .q4 { --k: var(--q4) } .q5 { --k: var(--q5) } .q6 { --k: var(--q6) }
        .k1, .k2, .k3, .k4, .k5, .k6, .q1, .q2, .q3, .q4, .q5, .q6 { --kt: color-mix(in srgb, var(--k) 12%, var(--card)) }
        .k-accent { --k: var(--accent); --kt: var(--tint) } .k-good { --k: var(--good); --kt: var(--good-tint) }
        .k-warn { --k: var(--warn); --kt: var(--warn-tint) } .k-bad { --k: var(--bad); --kt: var(--bad-tint) }
        .k-ink { --k: var(--ink); --kt: var(--soft) } .k-dim { --k: var(--dim); --kt: var(--soft) }
        .k-rule { --k: var(--rule); --kt: var(--paper) } .k-card { --k: var(--card); --kt: var(--card) }
        .scene text { font: 13px var(--sans); fill: var(--kx, var(--k)); text-rendering: geometricPrecision }
        .scene .bold { font-weight: 650 } .scene .small { font-size: 12px }
        .scene .medium { font-size: 18px; font-weight: 700 }
        .scene .big { font-size: 26px; font-weight: 700; letter-spacing: -.02em }
        .scene .middle { text-anchor: middle } .scene .end { text-anchor: end }
        .scene .solid { fill: var(--k) } .scene .wash { fill: var(--kt) } .scene .shade { fill: var(--k); fill-opacity: .45 }
        .scene .tinted { fill: var(--kt); stroke: var(--k); stroke-width: 1.5 }
        .scene .outline { fill: var(--card); stroke: var(--k); stroke-width: 1.5 }
        .scene .dashed { fill: transparent; stroke: var(--k); stroke-width: 1.5; stroke-dasharray: 4 3 }
        .scene .stroke { fill: none; stroke: var(--k); stroke-linejoin: round } .scene .broken { stroke-dasharray: 4 4 }
        .scene .flow { fill: none; stroke: var(--k); stroke-linecap: round; stroke-dashoffset: -9 }
        .scene .stripe { fill: var(--card); fill-opacity: .75 }
        """
}
