import { mapValues, maxOf, sumBy } from "#src/core/util/collections.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { catchReadError } from "../../import/read-error.ts";
import { parseYaml } from "./parse-yaml.ts";
import { parseDurationMs, parseWhole } from "./quantities.ts";
import type { ReadBudget } from "./read-budget.ts";
import type { Backend, SourceText, Workload } from "./workload.ts";
import type { Option, WorkloadOptions } from "./workload-options.ts";
import { collect, countAt, fieldsAt, textAt } from "./yaml-node.ts";

export type HostResolver = (address: string) => readonly Workload[];

/** HAProxy's default unit is milliseconds, and NGINX's is seconds. */
export const parseProxyMs = (text: string, key: string): number | undefined =>
  parseDurationMs(/^(?:timeout_|inter$)/.test(key) ? text.replace(/^\d+$/, "$&ms") : text);

export const proxyTimeoutKeys = /^(?:(?:proxy|fastcgi|uwsgi|grpc)_read_timeout|timeout_server)$/;

/** Reads the targets of NGINX or HAProxy, with their pools, weights, and timeouts. */
export function readProxyBackends(options: WorkloadOptions, resolve: HostResolver): Backend[] {
  const children = Map.groupBy(options.find(/^weight$|timeout/), ({ parent }) =>
    parent?.key === "default_server" ? parent.parent : parent,
  );
  const outermost = [...options.all.filter(({ key }) => key === "defaults" || key === "http").slice(0, 5), undefined];
  const inheritedBy = (option: Option | undefined, depth = 0): Option[] =>
    option === undefined || depth > 10
      ? outermost.flatMap((block) => children.get(block)?.slice(0, 20) ?? [])
      : [...(children.get(option)?.slice(0, 20) ?? []), ...inheritedBy(option.parent, depth + 1)];
  const passes = Map.groupBy(options.find(/^(?:proxy|fastcgi|uwsgi|grpc)_pass$/), ({ text }) =>
    text.replace(/^\w+:\/\/|[/$].*/g, ""),
  );
  // One connection carries every route to a target, so the longest timeout applies.
  const settingsOf = (routes: readonly Option[]) => {
    const timeouts = routes
      .slice(0, 50)
      .map((route) => options.read(proxyTimeoutKeys, parseProxyMs, inheritedBy(route)));
    return timeouts.some(Boolean) ? { timeoutMs: maxOf(timeouts, (ms) => ms ?? nginxTimeoutMs) } : {};
  };
  const settingsByHost = mapValues(passes, settingsOf);
  const checks = options.find(/^auth_request$/).slice(0, 20);
  // A host that also has the catch-all route serves users' requests too.
  const pathsOf = (host: string) => passes.get(host)?.map(({ parent }) => parent?.text.split(" ").at(-1) ?? "/") ?? [];
  const isCheck = (host: string): boolean =>
    !pathsOf(host).includes("/") && pathsOf(host).some((path) => checks.some(({ text }) => text.startsWith(path)));
  const checkHosts = new Set([...passes.keys()].filter(isCheck));
  const pooled = options
    .find(/^server(?:_template)?$/)
    .reverse()
    .flatMap((server) => {
      const [key = "", targetGroup = ""] = [server.parent?.key, /^[\w.-]*/.exec(server.parent?.text ?? "")?.[0]];
      if (!/^(?:upstream|backend|listen)$/.test(key)) return [];
      const targets = resolve(server.text.split(" ")[key === "upstream" ? 0 : server.key === "server" ? 1 : 2] ?? "");
      return targets.map((target) => {
        const configured = options.read(/^weight$/, parseWhole, inheritedBy(server)) ?? 1;
        const weight = / (?:backup|down|disabled)(?: |$)/.test(server.text) ? 0 : configured / targets.length;
        return {
          target,
          targetGroup,
          weight,
          isCheck: checkHosts.has(targetGroup),
          settings: key === "upstream" ? (settingsByHost.get(targetGroup) ?? {}) : settingsOf([server]),
        };
      });
    });
  const direct = [...settingsByHost].flatMap(([host, settings]) =>
    resolve(host).map((target) => ({ target, settings, isCheck: checkHosts.has(host) })),
  );
  return [...pooled, ...direct];
}

export const nginxTimeoutMs = 60_000;

/** Reads the load-balanced and weighted services of Traefik's dynamic configuration, if it's YAML. */
export function readTraefikBackends({ text, at }: SourceText, resolve: HostResolver, budget: ReadBudget): Backend[] {
  if (!/\b(?:weighted|loadBalancer):/.test(text)) return [];
  // Traefik also accepts Go templates.
  const documents = valueOrNull(catchReadError(() => parseYaml({ path: at.file, text }, budget)));
  const services = new Map(fieldsAt(documents?.[0], "http", "services"));
  const referenced = new Set<string>();
  const expand = (name: string, share: number, depth: number): Backend[] => {
    const service = services.get(name);
    budget.spend(10, 0, at);
    if (depth > 0) referenced.add(name);
    if (service === undefined || depth > 4) return resolve(name).map((target) => ({ target, weight: share }));
    const items = collect(service, "weighted.services loadBalancer.servers");
    const total = sumBy(items, (item) => countAt(item, "weight") ?? 1) || 1;
    return items.flatMap((item) => {
      const next = textAt(item, "url") ?? textAt(item, "name")?.replace("@file", "") ?? "";
      return expand(next, (share * (countAt(item, "weight") ?? 1)) / total, depth + 1);
    });
  };
  return [...services.keys()]
    .flatMap((targetGroup) => expand(targetGroup, 1, 0).map((backend) => ({ ...backend, targetGroup })))
    .filter(({ targetGroup }) => !referenced.has(targetGroup));
}
