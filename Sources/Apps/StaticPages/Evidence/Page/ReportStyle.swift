import LabViews

/// The style sheet of evidence pages: light, dark, narrow and printed.
enum ReportStyle {
    static let sheet: StaticString = """
        * { box-sizing: border-box }
        body { margin: 0; background: var(--paper); color: var(--ink); overflow-wrap: anywhere;
          font: 16px/1.5 var(--sans) }
        main { max-width: 1240px; margin: 0 auto; padding: 24px 16px 64px }
        .skip { position: absolute; left: -9999px } .skip:focus { left: 16px; top: 16px }
        a { color: var(--accent) } :focus-visible { outline: 3px solid var(--accent); outline-offset: 2px }
        header, section { background: var(--card); border: 1px solid var(--rule); border-radius: 12px;
          padding: 28px 32px; margin: 0 0 20px }
        .cover { border-top: 8px solid var(--accent) }
        .kicker { margin: 0; color: var(--dim); letter-spacing: .08em; text-transform: uppercase; font-size: 13px }
        h1 { font-size: 40px; line-height: 1.15; margin: 6px 0 0 } .by { margin: 4px 0 0; font-size: 20px; color: var(--dim) }
        .score { font-size: 20px; margin: 20px 0 12px } .score strong { font-size: 44px; line-height: 1 }
        .lead { max-width: 78ch } .caveat { background: var(--warn-tint); color: var(--warn); padding: 8px 14px;
          border-radius: 8px; font-weight: 600 }
        .chips { display: flex; flex-wrap: wrap; gap: 8px; list-style: none; margin: 0 0 18px; padding: 0 }
        .chips li { border: 1.5px solid var(--dim); color: var(--dim); border-radius: 16px; padding: 3px 14px;
          font-size: 14px; max-width: 100% }
        .chips .passed { border-color: var(--good); color: var(--good) }
        nav ol { columns: 2 280px; column-gap: 32px; margin: 8px 0 0; padding-left: 26px; font-size: 15px }
        h2 { font-size: 27px; line-height: 1.2; margin: 0 0 14px } h3 { font-size: 18px; margin: 24px 0 8px }
        .state { font-size: 17px; margin: 0 0 8px } .result { font-size: 20px; max-width: 78ch; margin: 0 0 18px }
        .yes { color: var(--good); font-weight: 600 } .no { color: var(--bad); font-weight: 600 }
        dl { display: grid; grid-template-columns: repeat(auto-fill, minmax(250px, 1fr)); gap: 10px 24px; margin: 8px 0 16px }
        dl div { border-left: 3px solid var(--rule); padding-left: 12px; min-width: 0 }
        dt { color: var(--dim); font-size: 13px } dd { margin: 0 }
        code, pre { font-family: var(--mono); font-size: 13px }
        pre { margin: 0; white-space: pre-wrap } .long { display: inline-block; max-width: 100%; overflow-wrap: anywhere }
        .output { background: var(--soft); border-radius: 6px; padding: 8px 10px; margin: 4px 0; max-height: 190px;
          overflow: auto }
        .wide { overflow-x: auto } .long-table .wide { max-height: 420px; overflow: auto }
        table { border-collapse: collapse; width: 100%; margin: 6px 0 18px; font-size: 15px }
        caption { text-align: left; color: var(--dim); font-size: 14px; padding: 4px 0 }
        th, td { text-align: left; vertical-align: top; padding: 6px 14px 6px 0; border-bottom: 1px solid var(--rule) }
        th { font-size: 13px; color: var(--dim); border-bottom: 2px solid var(--rule); } th, td { overflow-wrap: break-word }
        .number { text-align: right; font-variant-numeric: tabular-nums; white-space: nowrap; width: 1%; padding-left: 14px }
        .inputs td:nth-child(3) { width: 50% } .inputs .failed { border-left: 3px solid var(--bad);
          padding-left: 8px !important }
        .verdicts td:first-child { white-space: nowrap } .reason { color: var(--dim); font-size: 14px }
        figure { margin: 12px 0 24px; min-width: 0 } figcaption { font-size: 15px } figcaption div { color: var(--dim);
          font-size: 14px }
        .charts { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, 460px), 1fr)); gap: 12px 36px }
        .charts .fixed-chart { width: 100%; max-width: 640px } .charts table { font-size: 13px }
        .charts th { font-size: inherit }
        .charts caption { position: absolute; left: -9999px }
        .fixed-chart { display: block; max-width: 100%; height: auto }
        .scene { display: block; width: 100%; max-width: 960px; height: auto; margin-top: 8px }
        .words { position: absolute; left: -9999px; width: 300px; padding-left: 20px }
        @media screen and (max-width: 700px) { main { padding: 8px 8px 32px } header, section { padding: 18px 14px }
          h1 { font-size: 30px } .result { font-size: 18px } nav ol { columns: 1 }
          .drawn .wide { display: none } .words { position: static; width: auto; margin: 0 }
          table thead { position: absolute; left: -9999px }
          table, table tbody, table caption { display: block }
          table tr { display: flex; flex-wrap: wrap; gap: 2px 18px; padding: 8px 0; border-bottom: 1px solid var(--rule) }
          table td { border: 0; padding: 0; text-align: left; white-space: normal; min-width: 0; max-width: 100% }
          table td:empty { display: none } table td::before { content: attr(data-title) ' '; color: var(--dim);
            font-size: 12px }
          table td { width: auto !important; padding: 0 !important } }
        @page { margin: 14mm 13mm 16mm; @bottom-right { content: counter(page); font: 11px sans-serif; color: #57606a } }
        @media print { :root { color-scheme: light; --paper: var(--card) }
          * { print-color-adjust: exact; -webkit-print-color-adjust: exact }
          body { font-size: 13px; line-height: 1.4 } main { max-width: none; padding: 0 } .skip, nav { display: none }
          header, section { border: 0; border-radius: 0; padding: 0; margin: 0 0 22px }
          .cover { border-top: 8px solid var(--accent); padding-top: 18px } h1 { font-size: 34px }
          .result { font-size: 16px } table { font-size: 12px } code, pre { font-size: 11px }
          h2 { font-size: 21px; border-bottom: 2px solid var(--accent); padding-bottom: 4px }
          h2, h3, caption, figcaption, .state { break-after: avoid } p { orphans: 3; widows: 3 }
          .wide, .long-table .wide, .output { overflow: visible; max-height: none } thead { display: table-header-group;
            break-after: avoid }
          figure.drawn, figcaption, dl div, .few:not(.inputs) tr { break-inside: avoid }
          .charts { grid-template-columns: 1fr 1fr; gap: 4px 24px } .charts table { font-size: 10px }
          .charts td, .charts th { padding: 2px 6px 2px 0 } .charts figure { margin: 0 0 16px }
          dl { grid-template-columns: repeat(3, 1fr) }
          .many thead, .inputs thead { position: absolute; left: -9999px }
          .many, .many tbody, .many caption, .inputs, .inputs tbody, .inputs caption { display: block }
          .many tr, .inputs tr { display: flex; flex-wrap: wrap; gap: 2px 18px; padding: 5px 0;
            border-bottom: 1px solid var(--rule) }
          .many td, .inputs td { border: 0; padding: 0; text-align: left; white-space: normal; min-width: 0;
            max-width: 100% }
          .many td:empty { display: none } .many td::before, .inputs td::before { content: attr(data-title) ' ';
            color: var(--dim); font-size: 11px }
          .many td, .inputs td { width: auto !important; padding: 0 !important } .output pre { columns: 2; column-gap: 20px; font-size: 9.5px; line-height: 1.3 }
          a { color: inherit; text-decoration: none } }

        """
}
