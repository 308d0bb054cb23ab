import * as v from "valibot";
import { autoscalingSettings } from "#src/core/component-api/autoscaling.ts";
import { formatInstanceRange } from "#src/core/component-api/captions.ts";
import { machineCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { localFileSettings, scalingServerOf } from "#src/core/component-api/local-files.ts";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { parallelReliability, serveThenCall } from "#src/core/component-api/visit-programs.ts";
import { estimate, published } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  machineSettings(4, {
    concurrency: 4,
    capacityPerSecond: 80000,
    latencyMs: 0.1,
    mtbfHours: 4380,
    mttrMinutes: 5,
    sources: {
      capacity: published(
        "NGINX reported 74,091 req/s per core with 1 kB responses and no TLS. The default assumes 20,000 per core on 4 cores.",
        "secondary",
        "2017",
      ),
      latency: estimate("0.1 ms to serve a small file from memory."),
      failure: estimate("Two crashes per instance per year (4,380 h MTBF), and 5 minutes to restart."),
    },
  }),
  autoscalingSettings,
  localFileSettings,
]);

export default defineKind({
  id: "web-server",
  title: "Web server",
  category: "compute",
  role: "server",
  summary: "Serves pages and static files over HTTP, and forwards other requests to an application.",
  keywords: ["nginx", "caddy", "static files", "html", "web tier", "frontend server"],
  version: 1,
  settings,
  cost: machineCost,
  serving: scalingServerOf,
  visit: serveThenCall,

  reliability: (settings) =>
    parallelReliability(settings, "Estimate: two crashes per instance per year, with automatic restart."),
  caption: ({ instances, maxInstances }) => formatInstanceRange(instances, maxInstances),
  presets: [
    {
      id: "nginx-static-files-4-cores",
      title: "NGINX, static files, 4 cores",
      source: published(
        "NGINX reported 74,091 req/s per core without TLS. This preset assumes 20,000.",
        "secondary",
        "2017",
      ),
      settings: {},
    },
    {
      id: "nginx-tls-4-cores",
      title: "NGINX, TLS, 4 cores",
      source: published(
        "NGINX reported 40,207 req/s per core with TLS. This preset assumes 15,000.",
        "secondary",
        "2017",
      ),
      settings: { capacityPerSecond: 60_000 },
    },
    {
      id: "apache",
      title: "Apache, 256 processes on 4 cores",
      source: estimate("2,500 pages/s per core, with one process per connection."),
      settings: { concurrency: 256, capacityPerSecond: 10_000, latencyMs: 26, holdsWorkerWhileWaiting: true },
    },
    {
      id: "php-fpm",
      title: "PHP-FPM, 50 processes on 4 cores",
      source: estimate("20 pages/s per process, at 50 ms per page."),
      settings: { concurrency: 50, capacityPerSecond: 1000, latencyMs: 50, holdsWorkerWhileWaiting: true },
    },
    {
      id: "tomcat",
      title: "Tomcat, 200 threads on 4 cores",
      source: estimate("2,500 pages/s per core, with Tomcat's default of 200 threads."),
      settings: { concurrency: 200, capacityPerSecond: 10_000, latencyMs: 20, holdsWorkerWhileWaiting: true },
    },
    {
      id: "iis",
      title: "IIS, 4 cores",
      source: estimate("10,000 req/s per core."),
      settings: { capacityPerSecond: 40_000, latencyMs: 0.2 },
    },
    {
      id: "caddy",
      title: "Caddy, 4 cores, TLS",
      source: estimate("10,000 req/s per core for a server written in Go."),
      settings: { capacityPerSecond: 40_000, latencyMs: 0.2 },
    },
  ],
});
