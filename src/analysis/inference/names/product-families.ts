import { hasAny, type Tokens, tokenize } from "#src/core/component-api/names/tokens.ts";

const redis = "redis valkey keydb dragonfly dragonflydb garnet";
const mysql = "mysql mariadb percona galera";
const shardedMysql = "vitess planetscale";
const distributedSql = "spanner cockroachdb yugabytedb tidb oceanbase dsql";

/** Products that share a behavior, by one word of their spelling in the name table, which has their aliases. */
export const productFamilies = {
  inMemory: `${redis} redlock memorydb memcached elasticache memorystore hazelcast`,
  /** These databases expire their log by age or size, whether or not a reader has caught up. */
  expiringLog: `${mysql} ${shardedMysql} ${distributedSql} oracle sqlite`,
  distributed: `${shardedMysql} ${distributedSql} citus cosmos firestore`,
  vector: "pinecone milvus qdrant weaviate chroma chromadb faiss pgvector",
} as const;

/** Vendors that do the same job, so that a message or a payment goes to only one of them. */
export const interchangeableVendors: readonly Tokens[] = [
  "twilio vonage nexmo messagebird plivo sinch telnyx infobip",
  "ses sendgrid mailgun postmark mandrill sparkpost mailjet resend",
  "apns apn fcm firebase",
  "stripe adyen paypal braintree worldpay",
].map((names) => tokenize(names));

export function mentionsRedis(text: string): boolean {
  return hasAny(tokenize(text), tokenize(redis));
}
