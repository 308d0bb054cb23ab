import { toTokens } from "#src/core/util/words.ts";
import { type Topic, topics } from "../questions/question.ts";

/**
 * Terms that point to a topic. A trailing `*` matches any ending. Weak terms also occur in questions about other
 * topics, so they count for less.
 */
const synonyms: Readonly<Record<Topic, { readonly strong: string; readonly weak: string }>> = {
  users: {
    strong:
      "dau, mau, active user*, user base, audience, concurrent*, many user*, many people, many customer*, many client*, many viewer*, many driver*, many device*, number of user*, who use*, who are, who will",
    weak: "user*, customer*, people, viewer*, subscriber*, how many, scale, how big, online",
  },
  load: {
    strong:
      "qps, rps, tps, load, traffic, throughput, per second, per sec, a second, per minute, per hour, per day, a day, per month, peak*, ratio, read heavy, write heavy, volume, many request*",
    weak: "scale, how many, how often, how big, rate*, request*, reads, writes, daily, spike*, burst*, busy, busiest",
  },
  latency: {
    strong:
      "latenc*, p50, p90, p95, p99, percentile*, response time*, how fast, respond*, how quick*, how soon, ms, millisecond*, real time, realtime, load time*, speed, performan*",
    weak: "fast, slow*, quick*, delay*, wait*, how long, take, takes, slo, slos, sla, slas, instant*, immediate*, deadline*",
  },
  availability: {
    strong:
      "availab*, uptime, downtime, nines, outage*, rto, rpo, failover, fault toleran*, reliab*, disaster*, redundan*, resilien*, 99 9, 99 99",
    weak: "slo, slos, sla, slas, down, fail*, recover*, crash*, survive*",
  },
  consistency: {
    strong:
      "consisten*, inconsisten*, stale*, eventual*, fresh*, up to date, out of date, ordering, in order, out of order, duplicat*, exactly once, at least once, at most once, idempoten*, conflict*, acid, cap, lineariz*, durab*, data loss, lose, lost, own write*, twice, double, accura*, approximate*",
    weak: "order*, guarantee*, transaction*, lag, same, exact, immediate*, visible, see, correct*",
  },
  keeping: {
    strong:
      "retention, retain*, ttl, expir*, archiv*, storage, how much data, forever, purge*, lifetime, bytes, kb, mb, gb, tb, size, sizes",
    weak: "how long, keep*, kept, store, stored, storing, delete*, history, how big, how large, data, years",
  },
  places: {
    strong:
      "geograph*, where are, where do, where will, region*, global*, worldwide, world, countr*, continent*, international*, data center*, datacenter*, zone*, located, residency, city, cities",
    weak: "where, location*, distance, radius, local*, nearby",
  },
  security: {
    strong:
      "secur*, auth, authentic*, authori*, encrypt*, privacy, private, permission*, access control, log in, login, logged in, sign in, signed in, abuse, spam*, fraud*, complian*, gdpr, pci, pii, malicious, untrusted, sandbox*, anonymous, audit*",
    weak: "public*, trust*, attack*, safe*, access, allowed, sensitive",
  },
  money: {
    strong: "budget*, cost*, spend*, expens*, afford*, cheap*, dollar*",
    weak: "money, price*, pay, bill*",
  },
  limits: {
    strong:
      "constraint*, limitation*, limits, quota*, dependenc*, third party, third parties, external*, provider*, vendor*, partner*, downstream, legacy, restrict*, rate limit*, capacity, existing",
    weak: "limit, limited, depend*, maximum, max, handle, upstream, how large, upgrade*",
  },
  events: {
    strong:
      "incident*, happen*, what changed, went wrong, go wrong, deploy*, spike*, surge*, burst*, viral, celebrit*, hot key*, hotspot*, hot spot*, seasonal*, flash sale*, black friday, edge case*, failure mode*, symptom*, skew*",
    weak: "event*, fail*, crash*, recent*, change*, sudden*, unusual, popular, when did, pattern*, restart*",
  },
  scope: {
    strong:
      "scope, feature*, non goal*, functional*, use case*, mvp, leave out, left out, ignore*, exclude*, focus, support*",
    weak: "include*, need, requirement*, skip*, build, can user*, should user*",
  },
};

const maxMatches = 3;
const strongWeight = 3;

function countTerms(terms: string, sentence: string): number {
  return terms
    .split(", ")
    .filter((term) => sentence.includes(term.endsWith("*") ? ` ${term.slice(0, -1)}` : ` ${term} `)).length;
}

/** Returns the topics that a clarifying question is most likely about, best first. The candidate confirms one. */
export function matchTopics(text: string): readonly Topic[] {
  const sentence = ` ${toTokens(text).join(" ")} `;
  return topics
    .map((topic) => {
      const { strong, weak } = synonyms[topic];
      return { topic, score: strongWeight * countTerms(strong, sentence) + countTerms(weak, sentence) };
    })
    .filter(({ score }) => score > 0)
    .toSorted((one, other) => other.score - one.score)
    .slice(0, maxMatches)
    .map(({ topic }) => topic);
}

/** A single word only names a topic, which is the same as picking it from the list. */
export const isSingleWord = (text: string): boolean => /^[\s\p{P}]*[a-z0-9]*[\s\p{P}]*$/iu.test(text);
