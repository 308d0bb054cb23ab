import type { SupportRole } from "#src/io/import/evidence.ts";
import { type Component, hasType, type Resource, sets, targetsAt, textOf } from "./resource.ts";
import { tiers } from "./resource-types.ts";

const toolingPath = /^(?:s3_bucket|source_archive|build_config|mutual_tls|alarm_actions)|(?:^|_)(?:logs?|logging)[._]/;
const toolingType = /_code(?:pipeline|build|deploy|star)|cloudbuild|cloudtrail|_log(?:ging)?(?:_|$)|budget|_config_/;

function onlyRedirects({ outgoing, tier, resources }: Component): boolean {
  if (outgoing.length === 0) return sets(resources, /redirect_all_requests_to|^default_url_redirect/);
  return outgoing.every(({ target }) => tier < Math.min(target.tier, tiers.compute) && onlyRedirects(target));
}

/** Returns the role that a resource's attributes and references state. */
export function readDeclaredRole(component: Component): SupportRole | undefined {
  const { kind, neighbors, incoming, outgoing } = component;
  if (onlyRedirects(component)) return "redirect";
  if (incoming.length > 0) return undefined;
  if (kind === "auto-scaling-group" && hasType(neighbors, /^aws_ecs_capacity_provider$/)) return "host";
  if (outgoing.length > 0) return undefined;
  const isTool = (user: Resource): boolean =>
    toolingType.test(user.type) || targetsAt(user, toolingPath).includes(component);
  if (/object-storage|pub-sub|data-warehouse/.test(kind) && neighbors.some(isTool)) return "toolData";
  if (textOf(component, "hash_key") === "LockID") return "stateLock";
  return kind === "dns" || kind === "secrets-store" ? "unreferenced" : undefined;
}
