interface SearchTerms {
  /** The label of the expected first result. */
  readonly label: string;
  /** Queries, separated by commas. */
  readonly synonyms: string;
}

/**
 * Common search terms and the first command palette result for each, in the URL shortener template with nothing
 * selected.
 */
export const searchTerms: readonly SearchTerms[] = [
  { label: "Show overview", synonyms: "throughput, max throughput, summary" },
  { label: "Calibrate from measurements", synonyms: "k6, JMeter, calibrate, load test results, measured latency" },
  { label: "Show entities", synonyms: "entity, entities, data model, schema" },
  { label: "Show API endpoints", synonyms: "endpoint, endpoints, API endpoints" },
  { label: "Show limits", synonyms: "show bottlenecks, bottleneck, bottlenecks, choke point, where is the bottleneck" },
  {
    label: "Show performance",
    synonyms: "latency, p99, tail latency, response time, p99 latency, end-to-end latency, how fast is it",
  },
  { label: "Show latency percentiles", synonyms: "p50, p95, percentiles, 95th percentile" },
  { label: "Show latency by step", synonyms: "latency breakdown, critical path, waterfall, traces, spans" },
  {
    label: "Show utilization by component",
    synonyms: "capacity, utilization, utilisation, headroom, saturation, CPU, memory usage, over capacity",
  },
  { label: "Plan scaling", synonyms: "scaling plan, 100x" },
  { label: "Plan capacity", synonyms: "capacity planning, right-sizing" },
  { label: "Show latency vs. load", synonyms: "load curve, scalability" },
  {
    label: "Show single points of failure",
    synonyms:
      "failures, SPOF, SPOFs, single point of failure, reliability, resilience, single points of failure, weakest link",
  },
  { label: "Show risks", synonyms: "risks, risk, warnings, problems, risk assessment" },
  { label: "Show blast radius", synonyms: "what if, outage, failover, blast radius, database outage" },
  {
    label: "Show availability",
    synonyms: "availability, uptime, downtime, nines, SLA, error budget, MTTR, 99.95%, mean time to recovery",
  },
  {
    label: "Show data table: durability and consistency",
    synonyms: "data, durability, data loss, replication lag, RPO, storage growth",
  },
  { label: "Show cost", synonyms: "cost, costs, pricing, monthly bill, TCO, AWS bill, cheaper" },
  { label: "Show cost by component", synonyms: "cost breakdown" },
  {
    label: "Show journeys",
    synonyms:
      "traffic, RPS, QPS, requests per second, req/s, SLO, SLOs, workload, reqs/sec, concurrent users, request flow, user journey, use cases",
  },
  { label: "Show design settings", synonyms: "requirements, NFR" },
  { label: "Show capacity estimate", synonyms: "back of the envelope, DAU, estimation" },
  { label: "Show assumptions", synonyms: "assumptions" },
  { label: "Show default values", synonyms: "defaults" },
  { label: "Show uncertain inputs", synonyms: "sensitivity analysis, uncertainty, Monte Carlo" },
  {
    label: "Simulate",
    synonyms: "simulate, simulating, simulation, simulation results, chaos, chaos engineering, fault injection",
  },
  {
    label: "Simulate at max speed",
    synonyms: "load test, load testing, stress test, benchmark, run a load test",
  },
  { label: "Import file", synonyms: "import, open, upload, import Mermaid" },
  {
    label: "Export to another tool",
    synonyms: "export, Mermaid, draw.io, drawio, Excalidraw, export as Mermaid, PlantUML",
  },
  { label: "Export as PNG", synonyms: "PNG, export to PNG, screenshot, save as picture" },
  { label: "Export as SVG", synonyms: "SVG" },
  { label: "Print or save as PDF", synonyms: "PDF, print, report" },
  { label: "Export design file", synonyms: "JSON, download" },
  { label: "Toggle dark mode", synonyms: "dark mode, light mode, theme, colour scheme" },
  { label: "Zoom to fit", synonyms: "zoom to fit, fit to screen" },
  { label: "Auto layout", synonyms: "auto layout, tidy, organise" },
  { label: "Undo", synonyms: "undo" },
  { label: "Rename", synonyms: "rename" },
  { label: "Group", synonyms: "group" },
  { label: "Copy", synonyms: "copy & paste" },
  { label: "Version history", synonyms: "history, versions, diff, previous version, name this version" },
  { label: "Back up all designs", synonyms: "backup, backups" },
  { label: "Share", synonyms: "share, sharing" },
  { label: "Collaborate", synonyms: "collaborate, collaboration, invite, invite teammates" },
  { label: "Practice an interview", synonyms: "interview, mock interview, practise" },
  { label: "Show all designs", synonyms: "template, templates, new design" },
  { label: "Keyboard shortcuts", synonyms: "shortcuts, hotkeys, help, keybinds" },
  { label: "Present", synonyms: "presentation, full screen" },
  {
    label: "Timeouts, retries, and bulkheads",
    synonyms: "timeout, retry, retries, exponential backoff, connection timeout",
  },
  { label: "When to use a cache", synonyms: "hit rate, cache hit ratio" },
  { label: "Cache eviction and invalidation", synonyms: "TTL" },
  { label: "When to use a connection pool", synonyms: "pool size" },
  { label: "Add Shard router", synonyms: "sharding" },
  { label: "Add Cache", synonyms: "cache, add cache" },
  { label: "Add Redis", synonyms: "redis" },
  { label: "Add Load balancer", synonyms: "load balancer" },
  { label: "Add Queue", synonyms: "queue" },
  { label: "Add CDN", synonyms: "CDN" },
  { label: "Add Availability zone", synonyms: "availability zone" },
  { label: "Add Read replica", synonyms: "read replica" },
  { label: "Redirect API", synonyms: "Redirect API, redirect" },
  { label: "Add “Feed”", synonyms: "Feed" },
  { label: "Add “Orders”", synonyms: "Orders" },
  { label: "Add “Fraud check”", synonyms: "Fraud check" },
  { label: "Click events", synonyms: "partition skew" },
  { label: "Add Kafka", synonyms: "add a kafka" },
  { label: "Add “Billing service”", synonyms: "Billing service" },
];
