/**
 * Standard terms by action ID, separated by commas. A query that equals one of them ranks its action first, even above
 * a component type that has the same keyword, so each term belongs to one action. Put weaker hints in the action's
 * `keywords`. Inflections, British spellings, and word order don't need their own entries.
 */
export const standardTerms: readonly { readonly id: string; readonly synonyms: string }[] = [
  {
    id: "pane-summary",
    synonyms:
      "throughput, max throughput, maximum throughput, max load, max RPS, max QPS, load limit, analysis, analyze, results, dashboard, ceiling, limits, goodput, KPI",
  },
  {
    id: "pane-overview",
    synonyms: "bottleneck, breaking point, choke point, limiting factor, constraint, what breaks first",
  },
  {
    id: "pane-load",
    synonyms:
      "performance, latency, p99, p99 latency, tail latency, response time, slow, slowest, delay, speed, fast, faster, slower, lag, sluggish, responsiveness, wait time, TTFB, time to first byte",
  },
  {
    id: "pane-percentiles",
    synonyms:
      "p50, p75, p90, p95, p999, p99.9, percentile, quantile, median, mean latency, average latency, retry amplification, Little's law, latency distribution, histogram",
  },
  {
    id: "pane-paths",
    synonyms:
      "latency breakdown, latency budget, critical path, hot path, waterfall, hops, round trips, RTT, round-trip time, flame graph, call graph, request path, call chain",
  },
  { id: "pane-traces", synonyms: "traces, request traces, spans, distributed tracing" },
  {
    id: "pane-capacity",
    synonyms:
      "utilization, headroom, saturation, saturated, overload, overloaded, CPU, CPU usage, usage, spare capacity, over capacity, queueing delay, queue depth, hot spot, instance count, busy, contention, resource usage, overutilized, underutilized, idle, queue time",
  },
  {
    id: "plan-scaling",
    synonyms: "scaling plan, growth plan, scaling roadmap, 10x, 100x, how does it scale, cost at scale, when to shard",
  },
  {
    id: "plan-capacity",
    synonyms:
      "capacity planning, capacity planner, right-sizing, sizing, provisioning, overprovisioned, how many servers, how many instances, resize, underprovisioned, number of instances, number of servers",
  },
  {
    id: "pane-load-curve",
    synonyms: "scalability, latency curve, latency vs load, throughput curve, knee, saturation point, hockey stick",
  },
  {
    id: "pane-failures",
    synonyms:
      "SPOF, single point of failure, reliability, resilience, resiliency, fault tolerance, failure modes, FMEA, weakest link, weak point, weak spot, robustness, fragile, what can go wrong",
  },
  {
    id: "pane-findings",
    synonyms:
      "warnings, problems, issues, errors, lint, validate, checks, design review, recommendations, suggestions, weaknesses, anti-patterns, best practices, violations, smells, pitfalls, gaps, severity, diagnostics, vulnerabilities",
  },
  {
    id: "pane-what-if",
    synonyms:
      "outage, scenario, failover, blast radius, impact, zone outage, AZ outage, region outage, zone failure, region failure, node failure, dependencies, goes down, dependency failure, data center outage, degradation",
  },
  {
    id: "pane-availability",
    synonyms:
      "uptime, downtime, nines, three nines, four nines, five nines, 99.9, 99.99, SLA, service level agreement, error budget, MTTR, MTBF, MTTF, high availability, HA, cut sets, 99.999, mean time to recovery, mean time to repair, mean time between failures, mean time to failure, unavailability, burn rate, fault tree",
  },
  {
    id: "pane-data",
    synonyms:
      "durability, data loss, replication lag, stale reads, staleness, RPO, RTO, recovery time, storage growth, data growth, growth, forecast, data volume, disk usage, backlog, consumer lag, recovery point objective, recovery time objective, disk space, disk full, storage size, runway",
  },
  {
    id: "pane-costs",
    synonyms:
      "price, pricing, bill, monthly bill, cloud bill, monthly cost, cost estimate, TCO, total cost of ownership, spend, budget, expenses, money, dollars, FinOps, cheap, cheaper, cheapest, expensive, savings, cost optimization, opex, burn, USD",
  },
  {
    id: "pane-cost",
    synonyms: "cost breakdown, cost per request, cost by journey, cost by resource, unit cost, egress cost",
  },
  { id: "pane-prices", synonyms: "price list, custom prices" },
  {
    id: "pane-traffic",
    synonyms:
      "RPS, QPS, TPS, RPM, requests per second, queries per second, transactions per second, req/s, request rate, arrival rate, workload, demand, peak load, peak traffic, SLO, SLI, service level objective, targets, latency target, service level indicator, traffic volume, concurrent users, active users, events per second, messages per second, reads per second, writes per second, requests per minute, request flow, flow, user flow, call flow, data flow, user journey, use case, user story, call sequence, sequence diagram, traffic mix, call order, happy path",
  },
  {
    id: "pane-journeys",
    synonyms: "requirements, functional requirements, non-functional requirements, NFR",
  },
  {
    id: "pane-numbers",
    synonyms:
      "estimation, back of the envelope, napkin math, calculator, DAU, MAU, daily active users, monthly active users, read/write ratio, capacity estimation, storage estimate, bandwidth, BOTE, ballpark, rough numbers, peak-to-average ratio",
  },
  { id: "pane-assumptions", synonyms: "inputs, parameters" },
  { id: "pane-guesses", synonyms: "guesses, inferred traffic" },
  { id: "pane-defaults", synonyms: "defaults, default values" },
  {
    id: "pane-certainty",
    synonyms:
      "uncertainty, confidence, confidence interval, Monte Carlo, tornado, error bars, variance, accuracy, margin of error",
  },
  {
    id: "watch-simulation",
    synonyms:
      "simulate, simulating, simulation, sim, run, live simulation, animate, play, playback, chaos, chaos engineering, chaos test, chaos monkey, fault injection, failure injection, inject failure, failure scenario, traffic spike, spike test, error rate, black Friday, surge, Litmus, Toxiproxy, resilience test, failover test",
  },
  { id: "pane-simulation", synonyms: "simulation results, event log" },
  {
    id: "simulate",
    synonyms:
      "load test, stress test, soak test, performance test, perf test, benchmark, discrete event simulation, load generator, capacity test, endurance test",
  },
  {
    id: "calibrate",
    synonyms: "k6, JMeter, Gatling, Locust, wrk, wrk2, Vegeta, hey, load test results, measured latency, fit settings",
  },
  { id: "suppose-down", synonyms: "kill, crash, take down, simulate outage, simulate failure" },
  { id: "suppose-slow", synonyms: "slowdown, brownout, inject latency, add latency" },
  { id: "load-limit", synonyms: "max out" },
  { id: "load-declared", synonyms: "reset load, load slider" },
  { id: "figures", synonyms: "hide metrics, stats, statistics, overlay, heat map" },
  { id: "set-goal", synonyms: "goal, challenge" },
  {
    id: "on-call",
    synonyms:
      "on call, incident, incident response, game day, troubleshoot, root cause, postmortem, wheel of misfortune, fire drill",
  },
  { id: "practise-failures", synonyms: "drill, quiz, flashcards" },
  { id: "drill", synonyms: "runbook, playbook" },
  {
    id: "interview",
    synonyms: "interview, practice, mock interview, system design interview, interview prep, interview questions",
  },
  {
    id: "guide",
    synonyms:
      "guide, docs, documentation, manual, tutorial, learn, getting started, glossary, patterns, how to, handbook, cheat sheet, reference, FAQ",
  },
  {
    id: "help",
    synonyms: "help, shortcuts, hotkeys, keys, keyboard, key bindings, keymap, keybinds, accelerators, key combos",
  },
  {
    id: "open-file",
    synonyms:
      "import, open, open file, upload, load file, restore backup, import Mermaid, import draw.io, import Excalidraw, import Docker Compose, import Kubernetes, import Terraform, import traces, import Jaeger, import OpenTelemetry, import PlantUML, import Structurizr, import D2, import JSON, import PNG, import SVG, load design, open design",
  },
  {
    id: "share-tools",
    synonyms:
      "export, Mermaid, draw.io, diagrams.net, Excalidraw, Structurizr, C4, Docker Compose, CSV, Excel, spreadsheet, diagram as code, PlantUML, UML, Graphviz, Visio, Lucidchart, Miro, Terraform, IaC, infrastructure as code, XLSX",
  },
  {
    id: "export-png",
    synonyms: "PNG, screenshot, export image, save image, download image, download PNG, save PNG, JPG, JPEG",
  },
  { id: "export-svg", synonyms: "SVG, download SVG, save SVG" },
  { id: "export-film", synonyms: "GIF, export video, record video" },
  { id: "export-print", synonyms: "PDF, print, report, export PDF, download PDF, export report" },
  { id: "export-page", synonyms: "HTML" },
  { id: "export-report", synonyms: "Markdown, MD, design doc, ADR, RFC" },
  { id: "export-file", synonyms: "JSON, download, save as, save file, export JSON" },
  { id: "save", synonyms: "autosave" },
  { id: "save-backup", synonyms: "backup, export all" },
  {
    id: "versions",
    synonyms:
      "history, versions, revisions, diff, compare, restore, revert, snapshot, checkpoint, version control, revision history, change history, older version, time travel",
  },
  {
    id: "share-link",
    synonyms: "link, URL, permalink, copy link, embed, publish, read-only link, permissions, view only",
  },
  {
    id: "share-together",
    synonyms:
      "collab, invite, multiplayer, live share, co-edit, real-time collaboration, pair, multiuser, teamwork, work together, live edit, co-author, room",
  },
  {
    id: "home",
    synonyms:
      "template, examples, samples, gallery, starter, new, new design, new file, blank, home, my designs, recent, trash",
  },
  {
    id: "theme",
    synonyms:
      "dark, light, light mode, night mode, theme, dark theme, light theme, appearance, color scheme, day mode, skin",
  },
  {
    id: "fit",
    synonyms:
      "fit, fit to screen, fit to window, fit view, fit all, center, recenter, zoom all, fit to page, whole design",
  },
  { id: "zoom-natural", synonyms: "reset zoom, actual size" },
  {
    id: "arrange",
    synonyms:
      "layout, arrange, auto arrange, tidy, tidy up, organize, clean up, rearrange, format, beautify, untangle, declutter, prettify, neaten",
  },
  { id: "present", synonyms: "slideshow, full screen, zen mode, demo" },
  { id: "find", synonyms: "find component, locate, jump to" },
  {
    id: "toggle-parts",
    synonyms: "components, component library, library, catalog, shapes, stencils, icons, toolbox, left sidebar",
  },
  { id: "show-entities", synonyms: "entity, data model, schema, database schema, primary key, ERD" },
  { id: "show-endpoints", synonyms: "endpoint, API design, API contract" },
  { id: "toggle-pane", synonyms: "sidebar, side panel, right panel, inspector, properties, settings" },
  { id: "quick-line", synonyms: "text syntax, DSL, text to diagram" },
  { id: "undo", synonyms: "go back, take back" },
  { id: "duplicate", synonyms: "duplicate, clone" },
  { id: "delete", synonyms: "delete, remove" },
  { id: "select-none", synonyms: "deselect, unselect, clear selection" },
  { id: "copy", synonyms: "copy and paste, clipboard" },
  { id: "rename", synonyms: "edit label, edit name" },
  { id: "connect", synonyms: "add connection, draw connection" },
  { id: "turn-edge", synonyms: "flip, reverse" },
  { id: "change-kind", synonyms: "change type, convert, replace" },
  { id: "tool-pan", synonyms: "pan" },
  { id: "tool-pen", synonyms: "draw, pencil, freehand" },
  { id: "add-note", synonyms: "note, sticky note, comment, annotate" },
  { id: "add-text", synonyms: "text, text box" },
  { id: "highlight-yellow", synonyms: "color, highlight" },
  { id: "snapping", synonyms: "snap to grid" },
];
