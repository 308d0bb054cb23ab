import { splitWords } from "#src/core/component-api/names/name-table.ts";
import { matchNames } from "./match-names.ts";

const phrases = {
  spot: "spot|preemptible",
  reserved: "reserved|(?:compute )?savings plans?|committed use",
  serverless: "serverless",
  autoscale: "autoscale",
  provisioned: "provisioned",
  "on-demand": "on[- ]demand|pay[- ]per[- ]request",
  "io-optimized": "i/?o[- ]optimized",
};

export const billingPhrase = `(?:on |[13][- ]y(?:ea)?r )?(?:(${Object.values(phrases).join(")|(")}))(?: v\\d| instances?| vms?| nodes| capacity| throughput)?`;
const pattern = new RegExp(`(?<![a-z])${billingPhrase}(?![a-z])`, "i");

/** These phrases have no everyday meaning. */
const technicalPhrase = /serverless|preemptible|optimized|instances|vms/i;

/**
 * Separates a billing mode from a name. An everyday word, such as "spot", must stand alone in a list, come last after
 * a product or size, or come first before machines.
 */
export function splitBillingMode(text: string): { readonly rest: string; readonly mode?: string } {
  const match = text.length > 300 ? null : pattern.exec(text);
  if (match === null) return { rest: text };
  const [before, after] = [text.slice(0, match.index), text.slice(match.index + match[0].length)];
  const isBilling =
    technicalPhrase.test(match[0]) ||
    (/^\s*(?:[(),]|$)/.test(after)
      ? /(?:[(,]|\b(?:[a-z]+_?[a-z]?\d\S*|vcpus?|gb|ram))\s*$/i.test(before) ||
        /^on [sr]|instance|vm|nodes/i.test(match[0]) ||
        endsWithProduct(before)
      : /(?:^|[(,] ?)$/.test(before) &&
        (/^.(?:workers|fleet)\b/i.test(after) || endsWithProduct(splitWords(after)[0] ?? "")));
  if (!isBilling) return { rest: text };
  return {
    rest: (before.trimEnd() + after).replace(/\(\)|^,|[,_-](?=[,)]|$)|(?<=\(),? /g, "").trim(),
    mode: String(Object.keys(phrases)[match.slice(1).findIndex(Boolean)]),
  };
}

function endsWithProduct(text: string): boolean {
  return matchNames(splitWords(text))[0]?.entries[0]?.nameClass === "product";
}
