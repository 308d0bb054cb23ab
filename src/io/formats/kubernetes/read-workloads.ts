import { definedFields, onlyItem } from "#src/core/util/collections.ts";
import { indexBy } from "../../import/collections.ts";
import { productOfAddress, productOfProtocol } from "../workloads/address-products.ts";
import { checkWorkloadCount } from "../workloads/build-graph.ts";
import { isAddressName } from "../workloads/find-addresses.ts";
import { parseDurationMs } from "../workloads/quantities.ts";
import { emptySettings, type Variable, type Workload } from "../workloads/workload.ts";
import {
  collect,
  fieldsAt,
  itemsAt,
  nodeAt,
  type OptionalNode,
  textAt,
  type YamlNode,
} from "../workloads/yaml-node.ts";
import type { Manifests, Resource } from "./manifests.ts";
import { readOperatorResource } from "./operators.ts";
import { readPod } from "./read-pod.ts";
import {
  findNodeValues,
  parseMemory,
  readKnative,
  readPlacement,
  readScaling,
  sumCpuRequests,
  zoneLabel,
} from "./read-sizes.ts";
import { take, takeCount } from "./unread-limits.ts";

/** A workload with the resource that defines it. */
export interface Deployed extends Workload {
  readonly resource: Resource;
  /** The pod template, or undefined if an operator or another system runs the workload. */
  readonly template?: OptionalNode;
}

const inSpec = ["spec", "template"];
const templatePaths: ReadonlyMap<string, readonly string[]> = new Map([
  ..."Deployment StatefulSet DaemonSet ReplicaSet ReplicationController Job Rollout DeploymentConfig KnativeService KnativeConfiguration"
    .split(" ")
    .map((kind) => [kind, inSpec] as const),
  ["CronJob", ["spec", "jobTemplate", ...inSpec]],
  ["ScaledJob", ["spec", "jobTargetRef", "template"]],
  ["Pod", []],
]);

const workloadKey = ({ namespace, name }: Resource, target = name): string => `${namespace}/${target}`;

export function readWorkloads(manifests: Manifests): Deployed[] {
  // The output of "kubectl get all" also has the ReplicaSets and Pods that a Deployment owns.
  const resources = manifests.all.filter(
    ({ kind, node, namespace }) =>
      !templatePaths.has(kind) ||
      !itemsAt(node, "metadata", "ownerReferences").some((owner) =>
        manifests.find(textAt(owner, "kind") ?? "", namespace, textAt(owner, "name")),
      ),
  );
  checkWorkloadCount(resources.flatMap(({ kind, node }) => (templatePaths.has(kind) ? node : [])));
  const scalers = indexBy(manifests.ofKind("HorizontalPodAutoscaler", "ScaledObject"), (scaler) => [
    workloadKey(scaler, textAt(scaler.node, "spec", "scaleTargetRef", "name")),
  ]);
  const endpoints = indexBy(manifests.ofKind("Endpoints", "EndpointSlice"), (item) => [
    workloadKey(item, textAt(item.node, "metadata", "labels", "kubernetes.io/service-name")),
  ]);
  const defaults = new Map<string, OptionalNode>();
  for (const { namespace, node } of manifests.ofKind("LimitRange"))
    for (const item of collect(node, "spec.limits"))
      if (textAt(item, "type") === "Container") defaults.set(namespace, item);
  const pins = manifests.all.flatMap(
    ({ node }) => onlyItem(findNodeValues(nodeAt(node, ...inSpec, "spec"), zoneLabel).values) ?? [],
  );
  const hasOnePinnedZone = new Set(pins).size < 2;
  const keys = new Set<string>();
  return resources.flatMap((resource): Deployed[] => {
    const { kind, name, namespace, node } = resource;
    const id = workloadKey(resource);
    const path = templatePaths.get(kind);
    const template = path && nodeAt(node, ...path);
    const settings =
      template === undefined
        ? (readOperatorResource(resource, manifests) ?? readOutsideService(resource, endpoints.get(id)?.[0]?.node))
        : readWithPods(resource, template, manifests, {
            scaler: scalers.get(id)?.at(-1),
            defaults: defaults.get(namespace),
            hasOnePinnedZone,
          });
    if (settings === undefined) return [];
    const key = keys.has(id) ? `${id}/${kind}` : id;
    keys.add(key);
    return [{ resource, template, ...emptySettings(), key, name, namespace, at: node.at, ...settings }];
  });
}

/** Returns the component outside the cluster that a Service leads to. */
function readOutsideService({ kind, name, node }: Resource, endpoints: OptionalNode): Partial<Workload> | undefined {
  const [endpoint] = collect(endpoints, "subsets.addresses endpoints");
  // The endpoints of pods have a targetRef, and the Service "kubernetes" is the API server.
  const isManual =
    fieldsAt(node, "spec", "selector").length === 0 && !nodeAt(endpoint, "targetRef") && name !== "kubernetes";
  const address = isManual ? collect(endpoint, "ip addresses")[0]?.text : undefined;
  const host = (textAt(node, "spec", "externalName") ?? address)?.toLowerCase();
  // An alias for a Service in the cluster isn't a component.
  if (kind !== "Service" || !host || /\.svc(?:\.|$)/.test(host)) return undefined;
  const ports = [...collect(endpoints, "subsets.ports.port ports.port"), ...collect(node, "spec.ports.port")];
  const product = productOfAddress({ host }) ?? ports.map(({ text }) => productOfProtocol(text)).find(Boolean);
  if (product) return { product };
  return /db|database|sql|postgres|mongo|redis|cache|kafka|rabbit|elastic/.test(name) ? {} : { kind: "external-api" };
}

interface PodContext {
  readonly scaler: Resource | undefined;
  /** The namespace's LimitRange item for containers. */
  readonly defaults: OptionalNode;
  readonly hasOnePinnedZone: boolean;
}

function readWithPods(
  resource: Resource,
  template: OptionalNode,
  manifests: Manifests,
  { scaler, defaults, hasOnePinnedZone }: PodContext,
): Partial<Workload> {
  const { kind, name, namespace, node } = resource;
  const spec = nodeAt(template, "spec");
  const { variables = [], ...pod } = readPod(spec, resource, manifests, defaults);
  const scaling = kind === "ScaledJob" ? resource : scaler;
  const knative = kind.startsWith("Knative") ? readKnative(template) : undefined;
  const cpuRequestOf = (container?: string) => sumCpuRequests(spec, defaults, container);
  const autoscaling = scaling === undefined ? knative?.sizes.autoscaling : readScaling(scaling, cpuRequestOf);
  const replicas = takeCount(node, "spec", "replicas");
  const claimName = collect(template, "spec.volumes.persistentVolumeClaim.claimName")[0]?.text;
  const claim =
    itemsAt(node, "spec", "volumeClaimTemplates")[0] ??
    manifests.find("PersistentVolumeClaim", namespace, claimName)?.node;
  const triggers = itemsAt(scaling?.node, "spec", "triggers").filter((item) =>
    queueTriggers.test(textAt(item, "type") ?? ""),
  );

  const isOneTime =
    kind === "Job" || (kind === "Pod" && /Never|OnFailure/.test(textAt(template, "spec", "restartPolicy") ?? ""));
  const isTest = /^test/.test(textAt(node, "metadata", "annotations", "helm.sh/hook") ?? "");
  const isPaused = textAt(node, "spec", "suspend") === "true";
  const isOff = autoscaling === undefined && replicas === 0;
  // An autoscaler overrides `replicas`, and a DaemonSet has one pod per node.
  const count = autoscaling ? Math.min(autoscaling.max, Math.max(1, autoscaling.min, replicas ?? 1)) : replicas || 1;
  const instances = kind === "DaemonSet" ? undefined : count;
  return {
    ...pod,
    variables: [...variables, ...triggers.slice(0, 20).map((item) => readTrigger(item, variables))],
    sizes: {
      ...pod.sizes,
      ...knative?.sizes,
      ...readPlacement(template, instances, hasOnePinnedZone),
      ...definedFields({
        instances,
        autoscaling,
        storageBytes: take(parseMemory, claim, "spec", "resources", "requests", "storage"),
        timeoutMs: take(parseDurationMs, template, "spec", "timeoutSeconds"),
      }),
    },
    ...definedFields({
      kind: kind === "CronJob" ? "task-scheduler" : kind === "ScaledJob" ? "worker" : undefined,
      schedule: kind === "CronJob" ? { text: take(String, node, "spec", "schedule") ?? "", isPaused } : undefined,
      unread:
        kind === "DaemonSet"
          ? [{ attribute: "instances", reason: "A DaemonSet has one pod per node, and the node count is unknown" }]
          : knative?.unread,
      supportRole: isTest ? ("tests" as const) : isOneTime ? ("oneTime" as const) : undefined,
      skipped: isOff ? "Has 0 replicas" : undefined,
      consumerEvidence: triggers[0] && `KEDA scales ${name} on its backlog`,
    }),
  };
}

const queueTriggers = /rabbitmq|kafka|redis|nats|pulsar|sqs|queue|servicebus|eventhub|pubsub|artemis|activemq/;

/** Returns the address of a KEDA trigger's broker. If a TriggerAuthentication has it, the type still gives the product. */
function readTrigger(trigger: YamlNode, variables: readonly Variable[]): Variable {
  const name = `${queueTriggers.exec(textAt(trigger, "type") ?? "")}_host`;
  const [key = "", value] =
    fieldsAt(trigger, "metadata").find(([key]) => isAddressName(key.replace("FromEnv", ""))) ?? [];
  const address = key.endsWith("FromEnv")
    ? variables.find((each) => each.name === value?.text)
    : { text: value?.text ?? "" };
  return { text: "", ...address, name, at: trigger.at, isUnset: true, isTrigger: true };
}
