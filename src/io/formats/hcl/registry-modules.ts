import type { UnknownRecord } from "#src/core/util/collections.ts";
import { iterate } from "./evaluator.ts";
import { callFunction } from "./functions.ts";
import {
  entriesOf,
  type Fields,
  fromJson,
  type Lookup,
  marksOf,
  presenceOf,
  toPlainText,
  unknown,
  type Value,
} from "./values.ts";

type Add = (type: string, name: string, fields: object) => string;

/** The resource that a module creates. Most inputs have the names of its attributes. */
interface StandIn {
  readonly type: string;
  readonly defaults?: UnknownRecord;
  /** Attributes by the input that sets them. */
  readonly renames?: Readonly<Record<string, string>>;
  /** Supporting resources by the input that lists them, each with its attribute that refers to this resource. */
  readonly children?: Readonly<Record<string, readonly [StandIn | string, string]>>;
  /** Adds the resources that depend on several inputs. */
  readonly extend?: (fields: Fields, add: Add, owner: string) => void;
}

const ecsService: StandIn = {
  type: "aws_ecs_service",
  defaults: {
    launch_type: "FARGATE",
    cpu: 1024,
    memory: 2048,
    desired_count: 1,
    autoscaling_policies: {
      cpu: {
        target_tracking_scaling_policy_configuration: {
          "predefined_metric_specification.predefined_metric_type": "ECSServiceAverageCPUUtilization",
          target_value: 75,
        },
      },
    },
  },
  children: { autoscaling_policies: ["aws_appautoscaling_policy", "resource_id"] },
  extend: (fields, add, owner) => {
    const bound = (name: string, fallback: number): Value =>
      callFunction(name, [take(fields, `autoscaling_${name}_capacity`) ?? fallback, fields.get("desired_count") ?? 1]);
    const limits = { min_capacity: bound("min", 1), max_capacity: bound("max", 10) };
    if (take(fields, "enable_autoscaling") === false) fields.delete("autoscaling_policies");
    else add("aws_appautoscaling_target", "this", { ...limits, resource_id: owner });
  },
};
const nodeGroup: StandIn = {
  type: "aws_eks_node_group",
  defaults: { min_size: 1, max_size: 3, desired_size: 1 },
  renames: Object.fromEntries(["min_size", "max_size", "desired_size"].map((name) => [name, `scaling_config.${name}`])),
};

/** The modules of the terraform-aws-modules organization. */
const standIns: Readonly<Record<string, StandIn | string>> = {
  alb: { type: "aws_lb", children: { target_groups: ["aws_lb_target_group", "load_balancer_arns"] } },
  "apigateway-v2": "aws_apigatewayv2_api",
  "app-runner": "aws_apprunner_service",
  appsync: "aws_appsync_graphql_api",
  autoscaling: {
    type: "aws_autoscaling_group",
    children: { scaling_policies: ["aws_autoscaling_policy", "autoscaling_group_name"] },
  },
  cloudfront: "aws_cloudfront_distribution",
  "dynamodb-table": {
    type: "aws_dynamodb_table",
    defaults: { billing_mode: "PAY_PER_REQUEST" },
    extend: (fields, add, resource_id) => {
      for (const use of take(fields, "autoscaling_enabled") === true ? ["read", "write"] : []) {
        const limits = Object.fromEntries(entriesOf(take(fields, `autoscaling_${use}`)));
        add("aws_appautoscaling_target", use, { ...limits, resource_id, scalable_dimension: `table:${use}` });
      }
    },
  },
  "ec2-instance": { type: "aws_instance", defaults: { instance_type: "t3.micro" } },
  ecs: { type: "aws_ecs_cluster", children: { services: [ecsService, "cluster"] } },
  "ecs/cluster": "aws_ecs_cluster",
  "ecs/service": ecsService,
  efs: "aws_efs_file_system",
  eks: {
    type: "aws_eks_cluster",
    children: {
      eks_managed_node_groups: [nodeGroup, "cluster_name"],
      self_managed_node_groups: [nodeGroup, "cluster_name"],
    },
  },
  elasticache: {
    type: "aws_elasticache_replication_group",
    defaults: { engine: "redis" },
    extend: (fields) =>
      fields.get("create_cluster") && fields.set("num_cache_clusters", take(fields, "num_cache_nodes")),
  },
  elb: "aws_elb",
  eventbridge: "aws_cloudwatch_event_bus",
  lambda: {
    type: "aws_lambda_function",
    defaults: { memory_size: 128, timeout: 3 },
    renames: { s3_existing_package: "code", dead_letter_target_arn: "dead_letter_config.target_arn" },
    children: {
      event_source_mapping: ["aws_lambda_event_source_mapping", "function_name"],
      allowed_triggers: ["aws_lambda_permission", "function_name"],
    },
    extend: (fields, add, owner) => {
      if (fields.get("create_lambda_function_url") === true)
        add("aws_lambda_function_url", "this", { function_name: owner });
    },
  },
  "memory-db": "aws_memorydb_cluster",
  "msk-kafka-cluster": {
    type: "aws_msk_cluster",
    renames: {
      broker_node_instance_type: "broker_node_group_info.instance_type",
      broker_node_storage_info: "broker_node_group_info.storage_info",
    },
  },
  opensearch: {
    type: "aws_opensearch_domain",
    extend: (fields) => {
      const defaults = fromJson({ instance_count: 3, instance_type: "r6g.large.search", zone_awareness_enabled: true });
      fields.set("cluster_config", callFunction("merge", [defaults, take(fields, "cluster_config")]));
    },
  },
  rds: { type: "aws_db_instance", defaults: { multi_az: false } },
  "rds-aurora": {
    type: "aws_rds_cluster",
    renames: { cluster_instance_class: "instance_class" },
    children: { instances: ["aws_rds_cluster_instance", "cluster_identifier"] },
  },
  "rds-proxy": "aws_db_proxy",
  redshift: "aws_redshift_cluster",
  "s3-bucket": "aws_s3_bucket",
  "s3-bucket/notification": "aws_s3_bucket_notification",
  "security-group": "aws_security_group",
  sns: { type: "aws_sns_topic", children: { subscriptions: ["aws_sns_topic_subscription", "topic_arn"] } },
  sqs: {
    type: "aws_sqs_queue",
    extend: (fields, add) => {
      if (fields.get("create_dlq") === true)
        fields.set("redrive_policy.deadLetterTargetArn", add("aws_sqs_queue", "dlq", {}));
    },
  },
  "step-functions": "aws_sfn_state_machine",
  vpc: "aws_vpc",
};

const ruleInput = /security_group_(?:\w+_)?rules$|^(?:computed_)?(?:in|e)gress_with_|^allowed_security_groups$/;
const policyInput = /^policy_statements$|_iam_(?:role_)?statements$/;

function take(fields: Fields, name: string): Value {
  const value = fields.get(name) ?? null;
  fields.delete(name);
  return value;
}

/** Returns the name of a known module in a registry or Git address, such as "ecs/service". */
export function findRegistryModule(source: string): string | undefined {
  const [, main, inner] =
    /(?:^|[/:])terraform-aws-modules\/(?:terraform-aws-)?([\w-]+)(?:\/aws|\.git)?(?:\/+modules\/([\w-]+))?/.exec(
      source,
    ) ?? [];
  const name = inner === undefined || main === "security-group" ? main : `${main}/${inner}`;
  return name !== undefined && Object.hasOwn(standIns, name) ? name : undefined;
}

/** Declares a resource, and returns an unknown value that refers to it. */
type Declare = (type: string, name: string, fields: () => Fields) => string;

/** Declares a known module's resources and returns its outputs. The inputs are read later, because they can use them. */
export function declareRegistryModule(module: string, inputs: () => Fields, declare: Declare): Lookup {
  const create = (row: StandIn | string, name: string, read: () => Fields, group?: string): string => {
    const standIn: StandIn = typeof row === "string" ? { type: row } : row;
    const { type, defaults = {}, renames = {}, children = {}, extend } = standIn;
    const add: Add = (childType, childName, values) =>
      declare(childType, name === "this" ? childName : `${name}_${childName}`, () => new Map(Object.entries(values)));
    const owner = declare(type, name, () => {
      const fields: Fields = new Map([...(fromJson(defaults) as Fields), ...read()]);
      const entriesAt = (input: string): [string, Fields][] =>
        iterate(take(fields, input)).map(([key, item]) => [
          toPlainText(key) || "this",
          item instanceof Map
            ? item
            : new Map([[ruleInput.test(input) ? "source_security_group_id" : "for_each", item]]),
        ]);
      extend?.(fields, add, owner);
      for (const [input, path] of Object.entries(renames)) if (fields.has(input)) fields.set(path, take(fields, input));
      for (const [input, [child, path]] of Object.entries(children)) {
        const shared = take(fields, `${input.slice(0, -1)}_defaults`);
        for (const [key, item] of entriesAt(input))
          create(
            child,
            name === "this" ? key : `${name}_${key}`,
            () => new Map([...(shared instanceof Map ? shared : []), ...item, [path, owner]]),
          );
      }
      const ownGroup = type === "aws_security_group" ? owner : (group ?? add("aws_security_group", type, {}));
      for (const input of [...fields.keys()])
        if (policyInput.test(input))
          add("aws_iam_role_policy", input, { role: owner, policy: marksOf(take(fields, input)) });
        else if (ruleInput.test(input))
          for (const [key, rule] of entriesAt(input)) {
            const direction = input.includes("egress") ? "egress" : "ingress";
            add("aws_security_group_rule", `${input}_${key}`, {
              type: direction,
              ...(rule.get("rule") === "ssh-tcp" && { from_port: 22, to_port: 22 }),
              ...Object.fromEntries(rule),
              security_group_id: ownGroup,
            });
          }
      return fields.set("security_group", ownGroup);
    });
    return owner;
  };
  const group = module === "security-group" ? undefined : declare("aws_security_group", "this", () => new Map());
  const main = create(standIns[module] ?? "", "this", inputs, group);
  return (output) => {
    if (/^dead_letter|log_group|secret/.test(output)) return unknown("It comes from a remote module");
    return presenceOf(output) + (output.includes("security_group") ? (group ?? main) : main);
  };
}
