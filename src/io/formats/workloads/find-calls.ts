import { hasTier, isApplication, isBackingService } from "#src/analysis/inference/tiers.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { indexBy } from "../../import/collections.ts";
import { browserVariables } from "../../import/flow/infer-types.ts";
import { productOfProtocol } from "./address-products.ts";
import {
  bucketNames,
  findAddresses,
  isIdentityName,
  isUnsetAddress,
  placeholders,
  queueNames,
  splitConfig,
} from "./find-addresses.ts";
import type { ReadBudget } from "./read-budget.ts";
import {
  type Address,
  type AddressResolver,
  addCall,
  type Backend,
  type Call,
  commandOf,
  isActive,
  toBackend,
  type Variable,
  type Workload,
} from "./workload.ts";

/** An address that leads to no workload in the files. The host is empty if the variable is unset. */
export interface UnresolvedAddress {
  readonly caller: Workload;
  readonly variable: Variable;
  readonly address: Address;
  readonly call: Call;
}

/** A call takes about as much time and memory as this many values. */
const valuesPerCall = 5;

/** If more workloads than this share a variable, each worker does one kind of job and needs few of them. */
const maxSharingWorkers = 6;

const isInfrastructure = (workload: Workload): boolean => hasTier(workload, "store", "broker", "platform", "telemetry");

const localHosts = /^(?:localhost|127\.0\.0\.1|0\.0\.0\.0|host\.docker\.internal)$/;

/** Adds the calls that links, variables, commands, and configuration files give. */
export function findCalls(
  workloads: readonly Workload[],
  resolve: AddressResolver,
  budget: ReadBudget,
): UnresolvedAddress[] {
  const unresolved: UnresolvedAddress[] = [];
  const usersOf = indexBy<Workload, unknown>(
    workloads.filter((workload) => !isInfrastructure(workload) && isActive(workload)),
    ({ variables, configs }) => [...variables.map(({ at }) => at), ...configs.map(({ text }) => text)],
  );
  const weigh = (origin: unknown): Call =>
    usersOf.get(origin)?.[1] ? { evidenceKind: "permission", isShared: true } : { evidenceKind: "address" };

  for (const caller of workloads) {
    // Searching text costs more than storing it.
    const spend = (text: string, calls: number): void =>
      budget.spend(valuesPerCall * calls, 5 * text.length, caller.at);
    const backendsOf = (address: Address): readonly Backend[] => {
      const backends = resolve(address, caller).map(toBackend);
      spend("", backends.length);
      return backends;
    };
    const isCaller = ({ target }: Backend): boolean => target === caller;
    const connect = (backends: readonly Backend[], call: Call): void => {
      if (backends.some(isCaller)) return;
      const isSplit = backends.length > 1 && backends.every(({ target }) => isApplication(target));
      const route = backends[0]?.target.name ?? "";
      for (const { targetGroup = route, ...backend } of backends)
        addCall(caller, backend.target, { ...call, backend: isSplit ? { ...backend, targetGroup, route } : backend });
    };
    const findRemote = (text: string, name = ""): readonly Address[] =>
      findAddresses(name, text).filter(({ host }) => !localHosts.test(host));

    spend("", caller.links.length);
    for (const { evidenceKind = "declared", target, evidence, at } of caller.links)
      addCall(caller, target, {
        evidence,
        at,
        evidenceKind,
      });
    // A shared list that has the caller's own address is a directory of every service, and doesn't say who calls whom.
    const hasDirectory =
      caller.tier === "app" &&
      caller.variables.some(
        ({ name, text, at }) => weigh(at).isShared && findRemote(text, name).flatMap(backendsOf).some(isCaller),
      );
    for (const variable of caller.variables) {
      const { name, text, at } = variable;
      spend(name + text.slice(0, 4000), 0);

      // A database that gets the application's variables doesn't use them.
      if (isInfrastructure(caller) && usersOf.has(at)) continue;
      const call: Call = {
        evidence: "URLs",
        at,
        variables: [name],
        ...(variable.isTrigger ? definedFields({ consumerEvidence: caller.consumerEvidence }) : weigh(at)),
      };
      const addresses = findAddresses(name, text);
      const actual = placeholders.test(text) ? { ...variable, text: "", isUnset: true } : variable;
      if (
        addresses.length === 0 &&
        (isUnsetAddress(actual) || (text !== "" && (bucketNames.test(name) || queueNames.test(name))))
      )
        unresolved.push({ caller, variable, call, address: { host: "" } });
      for (const address of addresses) {
        const isLocal = localHosts.test(address.host);
        const isFromHost = address.host === "host.docker.internal" || browserVariables.test(name);

        // In a container, localhost is the container itself, unless a browser uses the URL or depends_on confirms it.
        const isReachable = ({ target }: Backend): boolean =>
          !isLocal ||
          isFromHost ||
          caller.tier === "frontend" ||
          (address.port !== undefined && caller.calls.has(target) && !target.links.some(isCaller));
        const targets = backendsOf(isLocal ? { ...address, host: "localhost" } : address).filter(isReachable);
        const host = placeholders.test(address.host) ? "" : address.host;
        if (targets.length === 0 && !isLocal && address === addresses[0])
          unresolved.push({ caller, variable, call, address: { ...address, host } });
        const users = usersOf.get(at) ?? [];
        const isListedOnly = ({ target }: Backend): boolean =>
          hasTier(target, "app", "frontend", "router", "worker") &&
          call.isShared === true &&
          (hasDirectory || (caller.tier === "worker" && (users.includes(target) || users.length > maxSharingWorkers)));
        const guess = isLocal ? `${name} points to a published port` : undefined;
        const used = targets.filter((target) => !isListedOnly(target));
        connect(used, { ...call, address, ...definedFields({ guess }) });
      }
      // An issuer's URL can be just a claim in a token, but an identity provider also serves its signing keys there.
      if (/issuer|jwks/i.test(name) && isApplication(caller))
        connect(
          findRemote(text)
            .flatMap(backendsOf)
            .filter(({ target }) => target.kind === "authentication-service"),
          call,
        );
      // A value such as CACHE_DRIVER=redis is good evidence only for a backing service.
      if (addresses.length === 0 && isApplication(caller) && /^[\w-]{1,63}$/.test(text) && !isIdentityName(name))
        connect(
          backendsOf({ host: text.toLowerCase() }).filter(({ target }) => isBackingService(target)),
          call,
        );
    }
    const command = commandOf(caller);
    for (const config of [command, ...caller.configs]) {
      spend(config.text.slice(0, 100_000), 0);
      const evidence = config === command ? "commands" : "configuration files";
      for (const { text, at } of config === command ? [command] : splitConfig(config))
        for (const address of findRemote(text)) {
          const call = { evidence, at, address, ...weigh(isApplication(caller) && config.text) };
          const backends = backendsOf(address);
          connect(backends, call);
          // Only a ConfigMap is known to contain no secrets.
          const variable = { name: `its ${evidence}`, text, at, isSecret: config.isSecret ?? true };
          if (backends.length === 0 && productOfProtocol(address.scheme))
            unresolved.push({ caller, variable, call, address });
        }
    }
  }
  return unresolved;
}
