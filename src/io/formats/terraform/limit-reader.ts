import { memoize } from "#src/core/util/memoize.ts";
import type { PatternTable } from "#src/io/import/collections.ts";
import type { UnreadLimit } from "#src/io/import/imported-graph.ts";
import { asNumber } from "#src/io/import/json-source.ts";
import { parseBytes, parseCores, parseDurationMs } from "../workloads/quantities.ts";
import { type Attribute, ofType, type Resource } from "./resource.ts";

export const [mebibyte, gibibyte] = [2 ** 20, 2 ** 30];

/** The values that a provider or its cloud uses for an omitted attribute, by resource type. */
// biome-ignore format: a table
const providerDefaults: PatternTable<Readonly<Record<string, string | number>>> = [
  [/^aws_lambda_function$/, { memory_size: 128, timeout: 3, "ephemeral_storage.size": 512 }],
  [/^aws_lambda_event_source/, { parallelization_factor: 1 }],
  [/^aws_(?:a?lb|elb)$/, { idle_timeout: 60 }],
  [/^aws_a?lb_target_group$/, { "health_check.interval": 30, "health_check.unhealthy_threshold": 3 }],
  [/^aws_api_gateway_integration$/, { timeout_milliseconds: 29_000 }],
  [/^aws_cloudfront_distribution/, { "origin.connection_timeout": 10 }],
  [/^aws_db_instance$/, { multi_az: "false", storage_throughput: 125 }],
  [/^aws_rds_cluster$/, { allocated_storage: 1 }],
  [/^aws_elasticache_replication/, { num_cache_clusters: 1 }],
  [/^aws_memorydb_cluster/, { num_shards: 1, num_replicas_per_shard: 1 }],
  [/^aws_\w+search_domain$/, { "cluster_config.instance_count": 1 }],
  [/^aws_redshift_cluster/, { number_of_nodes: 1 }],
  [/^aws_mq_broker/, { deployment_mode: "SINGLE_INSTANCE" }],
  [/^aws_elastic_beanstalk/, { MinSize: 1, MaxSize: 4 }],
  [/^aws_apprunner_service/, { "instance_configuration.cpu": 1024, "instance_configuration.memory": 2048, min_size: 1, max_size: 25 }],
  [/^google_compute_\w*backend_service$/, { timeout_sec: 30, "backend.max_utilization": 0.8 }],
  [/^google_compute_\w*health_check$/, { check_interval_sec: 5, unhealthy_threshold: 2 }],
  [/^google_compute_\w*autoscaler$/, { "autoscaling_policy.cpu_utilization.target": 0.6 }],
  [/^google_cloud_run_(?:v2_)?service$/, { "template.timeout": "300s", "traffic.percent": 100, "traffic_statuses.percent": 100 }],
  [/^google_cloudfunctions2?_function$/, { available_memory_mb: 256, timeout: 60 }],
  [/^google_sql_database_instance/, { "settings.availability_type": "ZONAL" }],
  [/^google_alloydb_instance/, { availability_type: "REGIONAL" }],
  [/^azurerm_(?:app_)?service_plan|^azurerm_container_group/, { worker_count: 1 }],
  [/^azurerm_container_app$/, { "template.max_replicas": 10, "ingress.traffic_weight.percentage": 100 }],
  [/^azurerm_eventhub_namespace$/, { capacity: 1 }],
  [/^azurerm_search_service/, { replica_count: 1, partition_count: 1 }],
  [/^azurerm_lb_probe/, { interval_in_seconds: 15, probe_threshold: 1 }],
  [/^azurerm_application_gateway/, { "backend_http_settings.request_timeout": 30 }],
];

export function providerDefault({ type }: Resource, path: string): string | undefined {
  return providerDefaults.find(([pattern, values]) => path in values && pattern.test(type))?.[1][path]?.toString();
}

/**
 * Reads the sizes and limits of some resources, and marks the attributes whose values it returns. Each method takes
 * paths that are separated by spaces, and uses the first that has a value, or else the provider's default.
 */
export class LimitReader {
  readonly resources: readonly Resource[];
  readonly overridden: UnreadLimit[] = [];

  constructor(resources: readonly Resource[]) {
    this.resources = resources;
  }

  /** Returns a reader for each resource whose type matches. */
  each(type: RegExp): readonly LimitReader[] {
    return ofType(this.resources, type).map((each) => new LimitReader([each]));
  }

  where(type: RegExp, keep: (one: LimitReader) => boolean = () => true): LimitReader {
    return new LimitReader(this.each(type).flatMap((one) => (keep(one) ? one.resources : [])));
  }

  text(paths: string, pattern = /^/): string | undefined {
    return this.find(paths, (text) => (pattern.test(text) ? text : undefined));
  }

  /** Skips 0, which providers store for a setting that isn't used. */
  number(paths: string, factor = 1): number | undefined {
    return this.find(paths, (text) => (parseCores(text) ?? 0) * factor || undefined);
  }

  /** Reads seconds, or a duration such as "300s" or "PT1M". */
  ms(paths: string): number | undefined {
    return this.find(paths, (text) => parseDurationMs(text.toLowerCase().replace(/^pt/, "")));
  }

  /** Reads a number of units, or a size such as "512Mi". */
  bytes(paths: string, unit: number): number | undefined {
    return this.find(paths, (text) => (parseBytes(text, 1024) ?? 0) * (asNumber(text) ? unit : 1) || undefined);
  }

  /** Returns every number at the paths, including 0. */
  numbers(paths: string): readonly number[] {
    return this.all(paths, (text) => (Number(asNumber(text)) >= 0 ? Number(text) : undefined));
  }

  all<Value>(paths: string, parse: (text: string) => Value | undefined): readonly Value[] {
    const found = this.#at(paths).filter(({ value, isSensitive }) => !isSensitive && parse(value) !== undefined);
    for (const attribute of found) attribute.isUsed = true;
    return found.flatMap(({ value }) => parse(value) ?? []);
  }

  find<Value>(paths: string, parse: (text: string) => Value | undefined): Value | undefined {
    const [stated, list] = [this.#at(paths), paths.split(/\s+/)];
    const first = stated.find(({ value, isSensitive }) => !isSensitive && parse(value) !== undefined);
    for (const attribute of stated) if (attribute.value === first?.value) attribute.isUsed = true;
    if (stated.length > 0) return first && parse(first.value);
    const gaps = this.resources.flatMap(({ unresolved = [] }) => unresolved);
    if (gaps.some(({ path }) => list.some((each) => `${each}.`.startsWith(`${path}.`)))) return undefined;
    const [fallback] = list.flatMap((path) => this.resources.flatMap((each) => providerDefault(each, path) ?? []));
    return fallback === undefined ? undefined : parse(fallback);
  }

  #at(paths: string): readonly Attribute[] {
    return paths.split(/\s+/).flatMap((path) => this.resources.flatMap((each) => attributesOf(each).get(path) ?? []));
  }
}

/** Returns the attributes by path, including those in name-value blocks and in JSON text. */
export const attributesOf = memoize((resource: Resource): ReadonlyMap<string, readonly Attribute[]> => {
  const { attributes, type } = resource;
  const pairPath = /^azurerm_\w+_configuration$/.test(type)
    ? /^(?:name|value)$/
    : /^(?:setting|parameter|settings\.database_flags)\./;
  const pairs = attributes.filter(({ path }) => pairPath.test(path));
  const options = [...Map.groupBy(pairs, ({ path, block }) => path.includes(".") && block).values()].flatMap(
    (block) => {
      const [names = [], values = []] = ["name", "value"].map((key) => block.filter(({ path }) => path.endsWith(key)));
      const isHidden = block.some(
        ({ value, isSensitive }) => isSensitive || value.includes(":application:environment"),
      );
      if (isHidden || names.length !== values.length) return [];
      return values.map((value, index) => ({ ...value, path: names[index]?.value ?? "" }));
    },
  );
  const embedded = attributes.flatMap((text) =>
    /^(?:container_definitions|redrive_policy)$/.test(text.path)
      ? [...text.value.matchAll(/"(cpu|memory|maxReceiveCount)" ?: *"?(\d+)/g)].map(([, key, value = ""]) => ({
          ...text,
          path: `${text.path}.${key}`,
          value,
        }))
      : [],
  );
  return Map.groupBy([...attributes, ...options, ...embedded], ({ path }) => path);
});
