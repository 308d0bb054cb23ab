import { hostingsOf } from "#src/core/component-api/deployment/hostings.ts";

/** Patterns by hosting ID, which match whole words. The first one that a component type offers wins. */
const phrases: Readonly<Record<string, string>> = {
  "self-hosted": "self (hosted|managed)|on prem(ises?)?|on (ec2|eks|gke$|aks|k8s|kubernetes|(azure )?vms?|gce)",
  aurora: "aurora",
  documentdb: "document ?db",
  neptune: "neptune",
  alloydb: "alloy ?db",
  memorydb: "memory ?db",
  "memorystore-standard": "memorystore .*standard",
  memorystore: "memorystore|google (.* )?(redis|valkey|memcached)",
  elasticache: "elasti ?c? ?cache|amazon (.* )?(redis|valkey|memcached)",
  "azure-cache": "azure (.* )?redis",
  rds: "rds|amazon (postgre\\w*|my ?sql|maria ?db|sql server|oracle)",
  "cloud-sql": "cloud ?sql|google (cloud )?(postgre\\w*|my ?sql|sql server)",
  "azure-database": "azure (.* )?(postgre\\w*|pg|my ?sql|maria ?db)|flexible server",
  "azure-sql": "azure (ms)?sql|sql managed instance",
  msk: "msk|amazon (.* )?kafka",
  "amazon-mq": "amazon (rabbit ?|active ?)?mq",
  "opensearch-service": "amazon (open|elastic) ?search",
  "fargate-arm": "fargate (arm|arm64|graviton)",
  fargate: "fargate",
  "app-runner": "app runner",
  sagemaker: "sage ?maker",
  "cloud-run": "cloud run",
  "gke-autopilot": "gke autopilot",
  "container-apps": "container apps",
  "app-service": "(azure|on) app service",
};

const patterns = Object.entries(phrases).map(([id, phrase]) => ({ id, pattern: new RegExp(`\\b(?:${phrase})\\b`) }));

/** Returns the ID of the hosting that a name's words mention, as in "RDS MySQL" and "Go API on Fargate". */
export function hostingForName(words: readonly string[], kindId: string): string | undefined {
  const text = words.join(" ").replace(/^(.*) on (amazon|azure|google)(?: cloud)?$/, "$2 $1");
  return patterns.find(
    ({ id, pattern }) => pattern.test(text) && hostingsOf(kindId).some((offered) => offered.id === id),
  )?.id;
}
