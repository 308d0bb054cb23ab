/** The summary in the help dialog. The full reference is docs/text-syntax.md. */
export const syntaxExamples: readonly (readonly [meaning: string, example: string])[] = [
  ["Call", "api -> redis, postgres"],
  ["Async call", "api ~> kafka"],
  ["Replication", "postgres => replica"],
  ["Verb", "api reads from redis"],
  ["Rate and SLO", "users 1k/s p99 < 200ms"],
  ["Instances", "api x4"],
  ["Shards", "postgres (8 shards)"],
  ["Replicas", "mysql with 2 replicas"],
  ["Hit ratio", "redis 95% hit rate"],
  ["Call condition", "api -> db: on write 10%"],
  ["Batching", "api -> s3: batch 1000"],
  ["Timeout", "api -> db: timeout 2s"],
  ["Type or product", "orders (dynamodb)"],
  ["Group", "eu-west { api -> db }"],
  ["Journey", "journey Pay: writes 9/s { app -> api }"],
];
