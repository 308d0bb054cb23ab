import { definedFields } from "#src/core/util/collections.ts";
import type { PatternTable } from "../../import/collections.ts";
import { matchRow } from "../../import/collections.ts";

/** Requests flow from lower to higher tiers, whichever of two resources refers to the other. */
export const tiers = { dns: 0, firewall: 1, cdn: 2, gateway: 3, balancer: 4, compute: 5, proxy: 6, data: 7 } as const;

type TierName = keyof typeof tiers;

export interface ResourceType {
  readonly tier: number;
  /** 0 for a component. A supporting resource folds into its neighbors in the same tier that have a lower depth. */
  readonly depth: number;
  /** A supporting resource with this is a component itself, unless it's next to a type that matches `foldsInto`. */
  readonly kind?: string;
  /** The product's name in the name table, if it has one. */
  readonly product?: string;
  readonly foldsInto?: RegExp;
}

const machines = `aws_(instance|spot_instance_request|lightsail_instance)|google_compute_instance(_from_template)?
  |azurerm_(linux_|windows_)?virtual_machine|[a-z]+_(compute_instance_v2|droplet)|hcloud_server|(linode|vultr)_instance
  |oci_core_instance`;

/** Rows of a pattern of resource types, a component type, and a product. */
const components: Readonly<Record<TierName, readonly (readonly [string, string, string?])[]>> = {
  dns: [
    ["aws_route53_zone", "dns", "Route 53"],
    ["google_dns_managed_zone", "dns", "Cloud DNS"],
    ["azurerm_dns_zone", "dns", "Azure DNS"],
    ["azurerm_traffic_manager_profile", "dns", "Traffic Manager"],
  ],
  firewall: [
    ["aws_waf(v2|regional)?_web_acl", "firewall", "AWS WAF"],
    ["google_compute_security_policy", "firewall", "Cloud Armor"],
    ["azurerm_firewall", "firewall", "Azure Firewall"],
  ],
  cdn: [
    ["aws_cloudfront_distribution", "cdn", "CloudFront"],
    ["aws_globalaccelerator_accelerator", "load-balancer", "Global Accelerator"],
    ["azurerm_cdn_endpoint", "cdn", "Azure CDN"],
    ["azurerm_(cdn_frontdoor_profile|frontdoor)", "cdn", "Front Door"],
    ["azurerm_static_(web_app|site)", "cdn", "Azure Static Web Apps"],
  ],
  gateway: [
    ["aws_(api_gateway_rest_api|apigatewayv2_api)", "api-gateway", "Amazon API Gateway"],
    ["aws_appsync_graphql_api", "api-gateway", "AppSync"],
    ["google_api_gateway_gateway", "api-gateway"],
    ["azurerm_api_management", "api-gateway", "API Management"],
  ],
  balancer: [
    ["aws_a?lb", "load-balancer", "ALB"],
    ["aws_elb", "load-balancer", "ELB"],
    ["google_compute_(region_)?url_map", "load-balancer", "Cloud Load Balancing"],
    ["azurerm_lb", "load-balancer", "Azure Load Balancer"],
    ["azurerm_application_gateway", "load-balancer", "Application Gateway"],
    ["[a-z]+_(lb_loadbalancer_v2|loadbalancer|load_balancer)", "load-balancer"],
  ],
  compute: [
    [machines, "service"],
    ["aws_ecs_service|aws_sagemaker_endpoint|azurerm_container_group", "service"],
    ["aws_autoscaling_group", "auto-scaling-group", "EC2"],
    ["aws_elastic_beanstalk_environment", "auto-scaling-group", "Elastic Beanstalk"],
    ["aws_eks_cluster", "auto-scaling-group", "EKS"],
    ["aws_apprunner_service", "service", "App Runner"],
    ["aws_lambda_function", "serverless-function", "Lambda"],
    ["aws_sfn_state_machine", "saga-orchestrator", "Step Functions"],
    ["aws_glue_job", "worker", "Glue"],
    ["aws_batch_job_definition", "worker", "AWS Batch"],
    ["google_compute_(region_)?instance_group_manager", "auto-scaling-group", "Compute Engine"],
    ["google_container_cluster", "auto-scaling-group", "GKE"],
    ["google_app_engine_(standard|flexible)_app_version", "auto-scaling-group", "App Engine"],
    ["google_cloud_run_(v2_)?service", "serverless-function", "Cloud Run"],
    ["google_cloud_run_v2_job", "worker"],
    ["google_cloudfunctions2?_function", "serverless-function", "Google Cloud Functions"],
    ["google_dataflow_(flex_template_)?job", "stream-processor", "Dataflow"],
    ["google_workflows_workflow", "saga-orchestrator", "Cloud Workflows"],
    ["azurerm_(linux_|windows_|orchestrated_)?virtual_machine_scale_set", "auto-scaling-group"],
    ["azurerm_kubernetes_cluster", "auto-scaling-group", "AKS"],
    ["azurerm_((linux|windows)_web_app|app_service)", "service", "Azure App Service"],
    ["azurerm_container_app", "service", "Container Apps"],
    ["azurerm_(linux_|windows_)?function_app(_flex_consumption)?", "serverless-function", "Azure Functions"],
    ["azurerm_logic_app_(workflow|standard)", "saga-orchestrator", "Logic Apps"],
    ["azurerm_stream_analytics_job", "stream-processor", "Stream Analytics"],
  ],
  proxy: [
    ["aws_db_proxy", "connection-pooler", "RDS Proxy"],
    ["aws_nat_gateway|azurerm_nat_gateway", "nat-gateway"],
    ["google_compute_router_nat", "nat-gateway", "Cloud NAT"],
    ["aws_internet_gateway", "internet-gateway"],
  ],
  data: [
    ["aws_db_instance", "relational-database", "RDS"],
    ["aws_rds_cluster", "relational-database", "Aurora"],
    ["aws_docdb_cluster", "document-store", "DocumentDB"],
    ["aws_neptune_cluster", "graph-database", "Neptune"],
    ["aws_redshift(_cluster|serverless_workgroup)", "data-warehouse", "Redshift"],
    ["aws_dynamodb_table", "key-value-store", "DynamoDB"],
    ["aws_memorydb_cluster", "key-value-store", "MemoryDB"],
    ["aws_keyspaces_table", "wide-column-store", "Keyspaces"],
    ["aws_timestreamwrite_table", "time-series-database", "Timestream"],
    ["aws_dax_cluster", "query-cache", "DAX"],
    ["aws_elasticache_(replication_group|serverless_cache)", "cache", "ElastiCache"],
    ["aws_(opensearch|elasticsearch)_domain|aws_opensearchserverless_collection", "search-index", "Amazon OpenSearch"],
    ["aws_s3_bucket", "object-storage", "S3"],
    ["aws_efs_file_system", "file-storage", "EFS"],
    ["aws_fsx_[a-z]+_file_system", "file-storage", "FSx"],
    ["aws_ebs_volume", "block-storage", "EBS"],
    ["aws_sqs_queue", "queue", "SQS"],
    ["aws_mq_broker", "queue", "Amazon MQ"],
    ["aws_sns_topic", "pub-sub", "SNS"],
    ["aws_cloudwatch_event_bus", "pub-sub", "EventBridge"],
    ["aws_iot_topic_rule", "pub-sub", "AWS IoT Core"],
    ["aws_scheduler_schedule", "task-scheduler", "EventBridge Scheduler"],
    ["aws_kinesis_stream", "stream", "Kinesis"],
    ["aws_msk_(serverless_)?cluster", "stream", "MSK"],
    ["aws_kinesis_firehose_delivery_stream", "log-pipeline", "Data Firehose"],
    ["aws_cognito_user_pool", "authentication-service", "Cognito"],
    ["aws_secretsmanager_secret", "secrets-store", "Secrets Manager"],
    ["google_sql_database_instance", "relational-database", "Cloud SQL"],
    ["google_alloydb_cluster", "relational-database", "AlloyDB"],
    ["google_spanner_instance", "relational-database", "Spanner"],
    ["google_firestore_database", "document-store", "Firestore"],
    ["google_bigtable_instance", "wide-column-store", "Bigtable"],
    ["google_bigquery_dataset", "data-warehouse", "BigQuery"],
    ["google_(redis_instance|redis_cluster|memcache_instance)", "cache", "Memorystore"],
    ["google_storage_bucket", "object-storage", "Google Cloud Storage"],
    ["google_filestore_instance", "file-storage", "Google Filestore"],
    ["google_compute_(region_)?disk|azurerm_managed_disk|[a-z]+_blockstorage_volume_v\\d", "block-storage"],
    ["google_pubsub_topic", "pub-sub", "Google Pub/Sub"],
    ["google_cloud_tasks_queue", "queue", "Cloud Tasks"],
    ["google_cloud_scheduler_job", "task-scheduler", "Cloud Scheduler"],
    ["google_secret_manager_secret", "secrets-store", "Secret Manager"],
    ["azurerm_(ms)?sql_(database|managed_instance)", "relational-database", "Azure SQL"],
    ["azurerm_postgresql_(flexible_)?server", "relational-database", "PostgreSQL"],
    ["azurerm_(mysql|mariadb)_(flexible_)?server", "relational-database", "MySQL"],
    ["azurerm_cosmosdb_account", "document-store", "Cosmos DB"],
    ["azurerm_synapse_workspace", "data-warehouse", "Synapse"],
    ["azurerm_redis_(cache|enterprise_cluster)", "cache", "Azure Cache for Redis"],
    ["azurerm_search_service", "search-index", "Azure AI Search"],
    ["azurerm_storage_account", "object-storage", "Azure Storage"],
    ["azurerm_storage_queue", "queue", "Queue Storage"],
    ["azurerm_servicebus_queue", "queue", "Service Bus"],
    ["azurerm_servicebus_topic", "pub-sub", "Service Bus"],
    ["azurerm_eventgrid_(system_)?topic", "pub-sub", "Event Grid"],
    ["azurerm_eventhub", "stream", "Event Hubs"],
    ["azurerm_key_vault", "secrets-store", "Key Vault"],
    ["azurerm_cognitive_account", "external-api", "Azure OpenAI"],
    ["[a-z]+_(database_cluster|rds_instance_v\\d|db_instance_v\\d)", "relational-database"],
  ],
};

/** Supporting resources by tier. Each item is one step further from the component than the one before. */
const parts: Readonly<Partial<Record<TierName, readonly string[]>>> = {
  dns: ["aws_route53_record|google_dns_record_set|azurerm_dns_(a|cname)_record|azurerm_traffic_manager_\\w*endpoint"],
  firewall: ["aws_waf(v2|regional)_web_acl_association"],
  cdn: [
    "aws_globalaccelerator_listener|azurerm_cdn_frontdoor_(endpoint|origin_group)",
    "aws_globalaccelerator_endpoint_group|azurerm_cdn_frontdoor_origin",
  ],
  gateway: [
    `aws_(api_gateway|apigatewayv2)_(integration|authorizer|deployment)|aws_appsync_datasource
      |azurerm_api_management_(api|backend)|google_api_gateway_api_config`,
    "aws_(api_gateway|apigatewayv2)_(stage|vpc_link|method_settings)",
    "aws_api_gateway_base_path_mapping|aws_apigatewayv2_api_mapping",
    "aws_(api_gateway|apigatewayv2)_domain_name",
  ],
  balancer: [
    "aws_a?lb_listener|google_compute_(region_)?target_https?_proxy|[a-z]+_lb_listener_v2",
    `aws_a?lb_listener_rule|google_compute_(global_)?forwarding_rule|azurerm_lb_(rule|probe|backend_address_pool)
      |[a-z]+_lb_pool_v2`,
    "aws_a?lb_target_group|google_compute_(target_(tcp|ssl)_proxy|target_pool|global_address)|[a-z]+_lb_member_v2",
    `aws_(a?lb_target_group|elb|autoscaling|autoscaling_traffic_source)_attachment|azurerm_lb_backend_address_pool_address
      |google_compute_(region_)?backend_(service|bucket)|google_compute_address|azurerm_public_ip`,
    "google_compute_(region_)?(network_endpoint_group|(http_)?health_check)",
  ],
  compute: [
    `aws_(ecs_task_definition|eks_node_group|lambda_(alias|function_url)|appautoscaling_target|autoscaling_policy
      |network_interface|eip_association)|google_compute_((region_)?autoscaler|instance_group)|google_container_node_pool
      |azurerm_(network_interface|(app_)?service_plan|kubernetes_cluster_node_pool|virtual_machine_extension)
      |[a-z]+_networking_port_v2`,
    `aws_(launch_(template|configuration)|appautoscaling_policy|eip)|google_compute_(region_)?instance_template
      |azurerm_(network_interface_\\w+_association|monitor_autoscale_setting)`,
    "aws_iam_instance_profile|data.(template_file|(template_)?cloudinit_config)",
    "aws_iam_role|google_service_account|azurerm_user_assigned_identity",
    "aws_iam_(role_)?policy_attachment|aws_iam_role_policy|google_\\w+_iam_(member|binding)|azurerm_role_assignment",
    "aws_iam_policy",
    "data.aws_iam_policy_document",
  ],
  proxy: ["aws_db_proxy_(default_target_group|endpoint)", "aws_db_proxy_target"],
  data: [
    `aws_((rds|docdb|neptune)_cluster_(instance|endpoint)|elasticache_cluster|efs_(mount_target|access_point)
      |volume_attachment|s3_bucket_website_configuration|secretsmanager_secret_version|cognito_user_pool_(client|domain)
      |cloudwatch_event_rule)
      |google_(sql_(database|user)|spanner_database|alloydb_instance|bigquery_table|compute_attached_disk
      |secret_manager_secret_version)
      |azurerm_((ms)?sql_server|(servicebus|eventhub)_namespace|storage_(container|share)|key_vault_secret
      |(postgresql|mysql)_(flexible_server_|flexible_)?database|cosmosdb_\\w+_database|virtual_machine_data_disk_attachment)`,
    "azurerm_(servicebus|eventhub)_(\\w+_)?authorization_rule",
  ],
};

/** Supporting resources that are a component if nothing uses them. The last column matches the types that do. */
const standIns: readonly (readonly [RegExp, string, string, RegExp])[] = [
  [/^aws_launch_(template|configuration)$/, "auto-scaling-group", "EC2", /autoscaling_group|node_group|_instance$/],
  [/^aws_elasticache_cluster$/, "cache", "ElastiCache", /replication_group/],
  [/^aws_cloudwatch_event_rule$/, "pub-sub", "EventBridge", /event_bus/],
  [/^google_compute_(global_)?forwarding_rule$/, "load-balancer", "Cloud Load Balancing", /target_https?_proxy/],
  [/^azurerm_(ms)?sql_server$/, "relational-database", "Azure SQL", /sql_database/],
  [/^azurerm_servicebus_namespace$/, "queue", "Service Bus", /servicebus_(queue|topic)$/],
  [/^azurerm_eventhub_namespace$/, "stream", "Event Hubs", /eventhub$/],
];

function compile(pattern: string): RegExp {
  return new RegExp(`^(?:${pattern.replace(/\s/g, "")})$`);
}

const tierNames = Object.keys(tiers) as readonly TierName[];

const rows: PatternTable<ResourceType> = tierNames.flatMap((name) => [
  ...components[name].map(
    ([pattern, kind, product = ""]) => [compile(pattern), { tier: tiers[name], depth: 0, kind, product }] as const,
  ),
  ...(parts[name] ?? []).map((pattern, index) => [compile(pattern), { tier: tiers[name], depth: index + 1 }] as const),
]);

/** Returns how a type takes part in the architecture, or undefined if it doesn't. */
export function findResourceType(type: string): ResourceType | undefined {
  const row = matchRow(rows, type);
  const [, kind, product, foldsInto] = standIns.find(([pattern]) => pattern.test(type)) ?? [];
  return row && { ...row, ...definedFields({ kind, product, foldsInto }) };
}

/** The types whose instances from `count` are interchangeable. Those of a queue or a bucket aren't. */
export const machineType = compile(`${machines}|aws_nat_gateway|aws_(rds|docdb|neptune)_cluster_instance`);
