import { isBackingKind } from "#src/core/inference/sketch.ts";
import { plainName } from "./classify-workload.ts";
import { publicUrlNames } from "./find-addresses.ts";
import {
  activeCallers,
  activeTargets,
  addCall,
  type Call,
  hasTier,
  isActive,
  isApplication,
  isBackingService,
  isReplica,
  type Member,
  removeCall,
  updateCall,
} from "./workload-graph.ts";

const telemetryStores = /^(?:search-index|time-series-database|data-warehouse|object-storage)$/;
const maintenanceNames = /backups?(?:[-_]?(?:job|cron|db))*$|[-_](?:operator|provisioner)$/i;
/** With more senders than this, the connections to a telemetry backend hide the request paths. */
const maxTelemetrySenders = 3;

/** Removes or skips the calls that aren't on a request path, and turns those that point backward. */
export function reviewCalls(members: readonly Member[]): void {
  const reviewed = members.filter(({ workload }) => workload.isExported !== true);
  for (const member of reviewed) {
    const { name, kind, exposure } = member.workload;
    const isUnused = (kind ?? exposure) === undefined && member.callers.size === 0;
    if (isUnused && maintenanceNames.test(plainName(name))) member.skipped ??= "Maintenance tool";
    inheritFromJobs(member);
  }
  for (const source of reviewed) {
    const backing = activeTargets(source).filter(isBackingService).slice(0, 20);
    const isWebProxy = source.tier === "router" && hasRoutes(source);
    for (const [target, call] of [...source.calls]) {
      if (!isActive(source) || !isActive(target)) continue;
      const verdict = judgeCall(source, target, call, backing);
      if (verdict === "remove" || verdict === "reverse") removeCall(source, target);
      if (verdict === "reverse") {
        const guess = `${source.workload.name} starts after ${target.workload.name}`;
        addCall(target, source, source.tier === "store" ? call : { at: call.at, guess });
      }
      const isDashboard = target.tier === "telemetry" && call.evidence !== "URLs";
      if (verdict === "start-order") updateCall(source, target, { skipped: "Only sets the start order" });
      else if (isWebProxy && (isBackingKind(target.kind) || isDashboard) && !carriesQueries(source, call))
        updateCall(source, target, { skipped: "Not a route for users' requests" });
    }
  }
  for (const backend of reviewed.filter((member) => member.tier === "telemetry")) {
    const senders = activeCallers(backend).filter((sender) => sender.tier !== "telemetry");
    if (senders.length > maxTelemetrySenders) for (const sender of senders) removeCall(sender, backend);
  }
}

/** A web proxy reaches a data store only for its admin page, or has its address only from shared variables. */
function carriesQueries({ isHttpOnly }: Member, { evidence = "", address }: Call): boolean {
  if (/routes|labels|VIRTUAL_HOST/.test(evidence) || /^http/.test(address?.scheme ?? "")) return false;
  return evidence === "configuration files" || isHttpOnly !== true;
}

/** A service that waits for a migration uses the database that the migration waits for. */
function inheritFromJobs(source: Member): void {
  if (!isApplication(source)) return;
  const kinds = new Set(activeTargets(source).map(({ kind }) => kind));
  for (const [job, call] of [...source.calls].slice(0, 20)) {
    if (isActive(job) || call.isDependency !== true || !/once/.test(job.skipped ?? "")) continue;
    for (const store of activeTargets(job))
      if (isBackingService(store) && !kinds.has(store.kind)) addCall(source, store, call);
  }
}

function judgeCall(
  source: Member,
  target: Member,
  call: Call,
  backing: readonly Member[],
): "keep" | "remove" | "reverse" | "start-order" {
  if (target.tier === "client" || (call.guess !== undefined && target.tier === "router" && target.calls.has(source)))
    return "remove";
  if (source.tier === "telemetry") {
    // The remaining calls scrape metrics or read logs.
    const isOwnStore =
      isBackingService(target) &&
      call.evidence !== "configuration files" &&
      !/OpenTelemetry|Prometheus/.test(source.product ?? "");
    return target.tier === "telemetry" || telemetryStores.test(target.kind) || isOwnStore ? "keep" : "remove";
  }
  if (isBackingService(source) || source.tier === "platform") {
    if (source.kind === "shard-router" || source.kind === "connection-pooler")
      return isBackingService(target) ? "keep" : "remove";
    const isPeer = source.tier === target.tier && (source.product ?? source.kind) === (target.product ?? target.kind);

    if (
      source.tier === "store" &&
      (isPeer || source.kind === "read-replica") &&
      isReplica(source) &&
      !isReplica(target)
    )
      return "reverse";
    if (isPeer) return source.tier === "store" && isReplica(target) && !isReplica(source) ? "keep" : "remove";
    return isBackingService(target) || hasTier(target, "platform", "telemetry") ? "keep" : "remove";
  }
  const isHttpOnly = source.isHttpOnly === true && isBackingKind(target.kind);
  if (call.isDependency === true && (isHttpOnly || (source.tier === "router" && target.tier === "worker")))
    return "start-order";
  if (source.tier === "client" || source.tier === "router") return "keep";
  if (call.isDependency !== true) {
    // A backend has its site's URL for links and CORS.
    const isLink = call.variables?.every((name) => publicUrlNames.test(name));
    const isFrontend = target.tier === "frontend" || target.kind === "web-server";
    const isBackLink =
      (isLink && (isFrontend || target.tier === "router")) || (target.tier === "frontend" && target.calls.has(source));
    return isBackLink && call.evidence === "URLs" && source.tier !== "frontend" ? "remove" : "keep";
  }
  if (target.tier === "router") {
    if (target.calls.has(source)) return "remove";
    if (source.tier === "frontend" && target.kind === "api-gateway") return "keep";
    return source.tier !== "worker" && /proxy|balancer/.test(target.kind) && !hasRoutes(target)
      ? "reverse"
      : "start-order";
  }
  // A Kafka client waits for ZooKeeper only because Kafka does.
  if (target.kind === "consensus-store" && backing.some((service) => service.calls.has(target))) return "start-order";
  if (!isApplication(target)) return "keep";
  if (target.calls.get(source)?.isDependency === false) return "remove";
  const sharesBackingService = backing.some((service) => target.calls.has(service));
  const isBackground = source.tier === "worker" || target.tier === "worker";
  const isSameImage = source.workload.image !== undefined && source.workload.image === target.workload.image;
  const isBackward = target.tier === "frontend" && source.tier !== "frontend";
  return isBackward || (isBackground && (sharesBackingService || isSameImage)) ? "start-order" : "keep";
}

/** Returns true if the router states its own routes, so a component that waits for it is one of its clients. */
function hasRoutes(router: Member): boolean {
  return [...router.calls].some(([target, call]) => (isApplication(target) || target.tier === "router") && !call.guess);
}
