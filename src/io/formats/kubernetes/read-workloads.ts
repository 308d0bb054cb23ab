import { definedFields } from "#src/core/util/collections.ts";
import type { ImportedSizes } from "#src/io/import/imported-graph.ts";
import { checkWorkloadCount } from "../workloads/build-graph.ts";
import { indexBy } from "../workloads/collections.ts";
import { productOfAddress } from "../workloads/find-externals.ts";
import { parseBytes, parseDurationMs } from "../workloads/quantities.ts";
import { emptySettings, type Workload } from "../workloads/workload.ts";
import { countAt, itemsAt, nodeAt, type OptionalNode, textAt } from "../workloads/yaml-node.ts";
import type { Manifests, Resource } from "./manifests.ts";
import { readOperatorResource } from "./operators.ts";
import { readPod } from "./read-pod.ts";

/** A workload with the resource that defines it. */
export interface Deployed {
  readonly resource: Resource;
  /** The pod template, or undefined if an operator or another system runs the workload. */
  readonly template: OptionalNode;
  readonly workload: Workload;
}

const inSpec = ["spec", "template"];
const templatePaths: ReadonlyMap<string, readonly string[]> = new Map([
  ..."Deployment StatefulSet DaemonSet ReplicaSet ReplicationController Job Rollout DeploymentConfig KnativeService"
    .split(" ")
    .map((kind) => [kind, inSpec] as const),
  ["CronJob", ["spec", "jobTemplate", ...inSpec]],
  ["ScaledJob", ["spec", "jobTargetRef", "template"]],
  ["Pod", []],
]);

const workloadKey = ({ namespace, name }: Pick<Resource, "namespace" | "name">): string => `${namespace}/${name}`;

export function readWorkloads(manifests: Manifests): Deployed[] {
  // The output of "kubectl get all" also has the ReplicaSets and Pods that a Deployment owns.
  const isOwned = ({ node, namespace }: Resource): boolean =>
    itemsAt(node, "metadata", "ownerReferences").some((owner) =>
      manifests.find(textAt(owner, "kind") ?? "", namespace, textAt(owner, "name")),
    );
  checkWorkloadCount(
    manifests
      .ofKind(...templatePaths.keys())
      .filter((resource) => !isOwned(resource))
      .map(({ node }) => node),
  );
  const scalers = indexBy(manifests.ofKind("HorizontalPodAutoscaler", "ScaledObject"), ({ namespace, node }) => [
    workloadKey({ namespace, name: textAt(node, "spec", "scaleTargetRef", "name") ?? "" }),
  ]);
  const keys = new Set<string>();
  return manifests.all.flatMap((resource): Deployed[] => {
    const { kind, name, node } = resource;
    const path = templatePaths.get(kind);
    const template = path && nodeAt(node, ...path);
    const settings =
      template === undefined
        ? readWithoutPods(resource, manifests)
        : readWithPods(resource, template, manifests, scalers.get(workloadKey(resource))?.at(-1));
    if (settings === undefined || (template !== undefined && isOwned(resource))) return [];
    const key = keys.has(workloadKey(resource)) ? `${workloadKey(resource)}/${kind}` : workloadKey(resource);
    keys.add(key);
    return [{ resource, template, workload: { ...emptySettings(), key, name, at: node.at, ...settings } }];
  });
}

function readWithoutPods(resource: Resource, manifests: Manifests): Partial<Workload> | undefined {
  const host = resource.kind === "Service" ? textAt(resource.node, "spec", "externalName")?.toLowerCase() : undefined;
  if (host === undefined) {
    const described = readOperatorResource(resource, manifests);
    return described && { ...described, caption: resource.kind };
  }
  // An alias for a Service in the cluster isn't a component.
  if (/\.svc(?:\.|$)/.test(host)) return undefined;
  const port = countAt(itemsAt(resource.node, "spec", "ports")[0], "port");
  const product = productOfAddress({ host, ...definedFields({ port }) });
  const isDataStore =
    product !== undefined || /db|database|sql|postgres|mongo|redis|cache|kafka|rabbit|elastic/.test(resource.name);
  return { caption: "ExternalName", ...(isDataStore ? definedFields({ product }) : { kind: "external-api" }) };
}

function readWithPods(
  resource: Resource,
  template: OptionalNode,
  manifests: Manifests,
  scaler: Resource | undefined,
): Partial<Workload> {
  const { kind, name, node } = resource;
  const pod = readPod(nodeAt(template, "spec"), resource, manifests);
  const scaling = kind === "ScaledJob" ? resource : scaler;
  const autoscaling = scaling === undefined ? readKnativeScaling(template) : readScaling(scaling);
  const replicas = countAt(node, "spec", "replicas");
  const claim = itemsAt(node, "spec", "volumeClaimTemplates")[0];
  const trigger = itemsAt(scaling?.node, "spec", "triggers").find((item) =>
    queueTriggers.test(textAt(item, "type") ?? ""),
  );
  const isOneTime =
    kind === "Job" || (kind === "Pod" && /Never|OnFailure/.test(textAt(template, "spec", "restartPolicy") ?? ""));
  const isTest = /^test/.test(textAt(node, "metadata", "annotations", "helm.sh/hook") ?? "");
  const isOff = autoscaling === undefined && replicas === 0;
  // An autoscaler overrides `replicas`, and a DaemonSet has one pod per node.
  const instances = autoscaling
    ? Math.min(autoscaling.max, Math.max(1, autoscaling.min, replicas ?? 1))
    : replicas || 1;
  const triggerVariables = itemsAt(scaling?.node, "spec", "triggers").flatMap((item) =>
    [...(nodeAt(item, "metadata")?.fields ?? [])].map(([key, { text = "", at }]) => ({
      name: key.slice(0, 200),
      text,
      at,
    })),
  );
  return {
    ...pod,
    variables: [...pod.variables, ...(trigger === undefined ? [] : triggerVariables)],
    sizes: {
      ...pod.sizes,
      ...definedFields({
        instances: kind === "DaemonSet" || kind === "KnativeService" ? undefined : instances,
        autoscaling,
        storageBytes: parseBytes(textAt(claim, "spec", "resources", "requests", "storage"), 1000),
        timeoutMs: parseDurationMs(textAt(template, "spec", "timeoutSeconds")),
      }),
    },
    ...definedFields({
      kind: kind === "CronJob" ? "task-scheduler" : kind === "ScaledJob" ? "worker" : undefined,
      skipped: isTest ? "Runs tests" : isOneTime ? "Runs once and exits" : isOff ? "Has 0 replicas" : undefined,
      consumerEvidence: trigger && { text: `KEDA scales ${name} on its backlog`, at: trigger.at },
    }),
  };
}

const queueTriggers = /rabbitmq|kafka|redis|nats|pulsar|sqs|queue|servicebus|eventhub|pubsub|artemis|activemq/;

/** Reads a HorizontalPodAutoscaler or a KEDA resource, with their defaults. */
function readScaling({ kind, node }: Resource): ImportedSizes["autoscaling"] {
  const spec = nodeAt(node, "spec");
  const isKeda = kind !== "HorizontalPodAutoscaler";
  const min = countAt(spec, isKeda ? "minReplicaCount" : "minReplicas") ?? (isKeda ? 0 : 1);
  const max = countAt(spec, isKeda ? "maxReplicaCount" : "maxReplicas") ?? (isKeda ? 100 : min);
  const cpu = itemsAt(spec, "metrics")
    .map((metric) => nodeAt(metric, "resource"))
    .find((metric) => textAt(metric, "name") === "cpu");
  const percent =
    countAt(spec, "targetCPUUtilizationPercentage") ??
    countAt(cpu, "target", "averageUtilization") ??
    countAt(cpu, "targetAverageUtilization") ??
    countAt(
      itemsAt(spec, "triggers").find((trigger) => textAt(trigger, "type") === "cpu"),
      "metadata",
      "value",
    );
  return { min, max: Math.max(1, min, max), ...(percent ? { targetUtilization: percent / 100 } : {}) };
}

function readKnativeScaling(template: OptionalNode): ImportedSizes["autoscaling"] {
  const [min = 0, max] = ["min", "max"].map((bound) =>
    [`${bound}-scale`, `${bound}Scale`]
      .map((key) => countAt(template, "metadata", "annotations", `autoscaling.knative.dev/${key}`))
      .find((count) => count !== undefined),
  );
  return max ? { min, max: Math.max(min, max) } : undefined;
}
