import { messageBrokerKinds, primaryKinds } from "#library/families.ts";
import { subjectOf } from "#src/analysis/inference/find-missing-calls.ts";
import { hasTier, isApplication, isBackingService, tierOfKind } from "#src/analysis/inference/tiers.ts";
import { findEntries, splitWords } from "#src/core/component-api/names/name-table.ts";
import { limits } from "#src/core/design/limits.ts";
import { definedFields, onlyItem } from "#src/core/util/collections.ts";
import { indexBy } from "#src/io/import/collections.ts";
import { publicUrlNames } from "#src/io/import/evidence.ts";
import { resolveKind } from "#src/io/import/resolve-kind.ts";
import { productOfAddress, productOfProtocol } from "./address-products.ts";
import { bucketNames, isAddressName, queueNames } from "./find-addresses.ts";
import type { UnresolvedAddress } from "./find-calls.ts";
import {
  activeCallers,
  activeTargets,
  addCall,
  type Call,
  emptySettings,
  isActive,
  type Workload,
} from "./workload.ts";

/** Stand-ins for an unknown product, with the variable names and component types that match them. */
const genericProducts: readonly (readonly [product: string, names: RegExp, kinds: readonly string[]])[] = [
  ["object storage", bucketNames, ["object-storage"]],
  ["database", /(?:^|_)(?:db|database|datasource)(?:_|$)/, [...primaryKinds]],
  ["queue", queueNames, [...messageBrokerKinds]],
];

/** Falls back to the variable's name, as in MYSQL_HOST. The product of DB_HOST is "database". */
function productOfVariable({ address, variable: { name } }: UnresolvedAddress): string | undefined {
  const words = /^http/.test(address.scheme ?? "") ? [] : name.toLowerCase().split(/[_.-]/);
  const named = words.map(productOfProtocol).find(Boolean);
  const generic = genericProducts.find(([, names]) => names.test(words.join("_")))?.[0];
  return productOfAddress(address) ?? named ?? generic;
}

const productNamesOf = ({ product, kind = "" }: Workload): (string | undefined)[] => [
  product,
  genericProducts.find(([, , kinds]) => kinds.includes(kind))?.[0],
];

/** Returns the payment, messaging, or AI provider that a variable such as STRIPE_SECRET_KEY is for. */
export function findProvider(name: string): string | undefined {
  if (!/_(?:KEY|TOKEN|SECRET|SID|ENDPOINT|URL|API_BASE|CLIENT_ID)$/i.test(name)) return undefined;
  // This token downloads models.
  if (/^HUGGING/i.test(name)) return undefined;
  const words = splitWords(name).slice(0, 8);
  const phrases = words.flatMap((word, index) => [[word, words[index + 1] ?? ""], [word]]);
  return phrases.flatMap(findEntries).find(({ kind, nameClass, scope, preset }) => {
    // Products without a preset, such as GitHub and Slack, are rarely on a request path.
    const isProvider =
      kind === "payment-provider" || (preset !== null && /^(?:external-api|notification-provider)$/.test(kind));
    return isProvider && nameClass === "product" && scope === "last-word";
  })?.spelling;
}

/** An application that has keys for more providers than this supports them all, but uses few. */
const maxProviders = 3;

/** Adds the components that the workloads call but the files don't define, and returns them. */
export function findExternals(workloads: readonly Workload[], unresolved: readonly UnresolvedAddress[]): Workload[] {
  const externals = new Map<string, Workload>();
  const add = (caller: Workload, name: string, call: Call, details: Partial<Workload>): void => {
    const hints = [details.product ?? []].flat();
    const key = `external.${name}`;
    // One more than the limit is enough for the import to be refused.
    if (externals.size > limits.nodes) return;
    const external = externals.getOrInsertComputed(key, () => {
      const { kind } = resolveKind({ key, name, hints, fallbackKind: "service" });
      return {
        ...emptySettings(),
        key,
        name,
        at: call.at ?? caller.at,
        kind,
        tier: tierOfKind(kind),
        hints,
        ...details,
      };
    });
    addCall(caller, external, { ...call, evidence: "URLs", ...definedFields({ guess: external.guess }) });
  };

  const defined = new Set(workloads.flatMap(productNamesOf));
  for (const item of resolveByName(workloads, unresolved)) {
    const { caller, variable, address, call } = item;
    if (!isActive(caller) || !(isApplication(caller) || caller.tier === "router")) continue;
    const product = productOfVariable(item);
    const { name } = variable;
    const [hostName = ""] = address.host.split(".");
    if (address.scheme === undefined && !isAddressName(name) && !bucketNames.test(name)) continue;
    // Text before an "@" can be part of a password that only looks like a host.
    const text = variable.text.toLowerCase();
    const isSecret = variable.isSecret === true || text.includes("@", text.indexOf(address.host));
    if (product !== undefined) {
      // The address can be a default that the files override in a way that can't be read here.
      const targets = activeTargets(caller);
      const stores = targets.filter((target) => isBackingService(target) && !target.guess);
      if (stores.some((store) => store.product === product)) continue;
      // A name alone is weak evidence, because applications have variables for products that they only support.
      const isCovered = defined.has(product) || targets.flatMap(productNamesOf).includes(product);
      if (!productOfAddress(address) && (isCovered || (stores.length > 0 && !variable.isTrigger))) continue;
      const guess =
        call.consumerEvidence ?? `${caller.name} has a ${product} address in ${name}`.replace(/ a ([AEo])/, " an $1");
      const isNamed = !isSecret && /^(?!sqs\.|host\.)[a-z]/.test(address.host);
      add(caller, isNamed ? hostName : product, call, { product, guess });
    } else if (!isSecret) {
      const skipped = "Not defined in these files";
      if (/^[a-z][^.]*(?:\..*\.svc(?:\..*)?)?$/.test(address.host) && (address.port ?? address.scheme))
        add(caller, hostName, call, { skipped });
      else if (/smtp|mail_(?:host|server)/i.test(name) && /\.[a-z]+$/.test(address.host))
        add(caller, "SMTP server", call, { kind: "notification-provider", skipped });
    }
  }

  const callers = workloads.filter((workload) => isActive(workload) && hasTier(workload, "app", "worker"));
  for (const caller of callers) {
    const candidates = caller.variables.filter(({ text, isUnset }) => text !== "" || isUnset === true);
    const providers = indexBy(candidates, ({ name }) => [findProvider(name)]);
    if (providers.size > maxProviders) continue;
    for (const [product, [variable]] of providers) {
      if (variable === undefined) continue;
      const guess = `${caller.name} has a variable named ${variable.name}`;
      add(caller, product, { at: variable.at, evidenceKind: "word" }, { product, guess });
    }
  }
  return [...externals.values()];
}

const privateIp = /^(?:10|172\.(?:1[6-9]|2\d|3[01])|192\.168)\.[\d.]+$/;

/** Connects an unset variable or an undefined host to the only component that it can mean, and returns the others. */
function resolveByName(workloads: readonly Workload[], unresolved: readonly UnresolvedAddress[]): UnresolvedAddress[] {
  const targets = workloads.filter((workload) => isActive(workload) && hasTier(workload, "store", "broker", "app"));
  const keyOf = (name: string, product = ""): string =>
    subjectOf(name.toLowerCase())
      .filter((word) => !product.toLowerCase().startsWith(word))
      .join("");
  const bySubject = indexBy(targets, ({ name, product = "", tier }) =>
    [keyOf(name), tier === "app" ? "" : keyOf(product)].filter(Boolean),
  );
  const byProduct = indexBy(targets, productNamesOf);
  const idle = new Set(targets.filter((target) => !activeCallers(target).some(isApplication)));
  return unresolved.filter((item) => {
    const {
      caller,
      variable: { name },
      address: { host },
      call,
    } = item;
    // The cluster assigns IPs, so one can belong to a data store that nothing else uses.
    const isIp = privateIp.test(host);
    if (!isApplication(caller) || (!isIp && /\.(?!.*svc|cluster|local$)/.test(host))) return true;
    const product = productOfVariable(item);
    const subject = keyOf(host.split(".")[0] ?? "", product);
    // Kustomize and Helm add a prefix to a Service's name, but not to the addresses in variables.
    const stores = product ? (byProduct.get(product)?.slice(0, 20) ?? []) : [];
    const store = onlyItem(
      stores.filter((workload) => (isIp ? idle.has(workload) : keyOf(workload.name).includes(subject))),
    );
    const named = onlyItem(bySubject.get(host ? subject : keyOf(name)) ?? []);
    const target = store ?? (named?.tier === "app" && (product || publicUrlNames.test(name)) ? undefined : named);
    const guess =
      call.consumerEvidence ??
      `${caller.name} has ${host && !isIp ? "a similar address in" : "a variable named"} ${name}`;
    if (target) addCall(caller, target, { ...call, guess, evidenceKind: "word" });
    return target === undefined;
  });
}
