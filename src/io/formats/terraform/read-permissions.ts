import { parseJsonOrNull } from "#src/core/util/parse-json.ts";
import { isIncidental, isPermission } from "./fold-resources.ts";
import { flatten } from "./read-resources.ts";
import { type Link, ofType, type Resource, valuesOf } from "./resource.ts";

/** Returns the actions that a resource's IAM statements allow, in lowercase. `NotAction` counts as "*". */
export function allowedActions({ attributes }: Resource): readonly string[] {
  const policies = attributes.filter(({ path }) => /^(?:inline_policy\.)?policy$/.test(path));
  return [attributes, ...policies.map(({ value }) => flatten(parseJsonOrNull(value)))]
    .flatMap((document) => [...Map.groupBy(document, ({ key }) => /^statement\.\d*/i.exec(key)?.[0]).values()])
    .filter((statement) => !statement.some(({ value }) => value === "Deny"))
    .flatMap((statement) => statement.filter(({ path }) => /^statement\.(?:not_?)?actions?$/i.test(path)))
    .map(({ path, value }) => (/not/i.test(path) ? "*" : value.toLowerCase()));
}

const readAction = /:(?:get|batchget|query|scan|list|describe|conditioncheck|partiqlselect)/;
/** AWS managed policies that allow no writes to a table or a bucket. */
const nonWritingPolicy = /:aws:policy\/.*(?:ExecutionRole|ReadOnly|XRay)/i;

/** Whether the files show all of the caller's policies, and those allow only reads from the target's service. */
export function isReadOnly({ source, target }: Link): boolean {
  const service = /^aws_(dynamodb|s3)_/.exec(target.type)?.[1];
  const own = source.resources.filter(isPermission);
  if (service === undefined || own.length === 0) return false;
  const policies = new Set([...own, ...ofType(target.neighbors, /(?:bucket|resource)_policy$/)]);
  for (const policy of policies) {
    const linked = policy.references.filter(
      (each) => !isIncidental(each) && /iam_policy(?:_document)?$/.test(each.target.type),
    );
    for (const each of linked) policies.add(each.target);
    const managed = valuesOf([policy], "policy_arn managed_policy_arns").filter((arn) => arn.includes(":aws:policy/"));
    const isKnown = allowedActions(policy).length > 0 || policy.attributes.some(({ value }) => /\bDeny\b/.test(value));
    const isUnknown = policy.type.includes("policy") && !isKnown && linked.length + managed.length === 0;
    if (isUnknown || !managed.every((arn) => nonWritingPolicy.test(arn))) return false;
  }
  const actions = [...policies]
    .flatMap(allowedActions)
    .filter((each) => each === "*" || each.startsWith(`${service}:`));
  return actions.length > 0 && actions.every((action) => readAction.test(action));
}
