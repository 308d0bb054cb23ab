import { descending, excluding, minBy, sumBy, unique } from "#src/core/util/collections.ts";
import { stemWord, tokenize } from "#src/core/util/search-stems.ts";
import { type Question, type Topic, topics } from "../questions/question.ts";
import { type Recording, specOf } from "../recording/recording.ts";
import type { InterviewEventData } from "../round/events.ts";
import { answerForTopic } from "../round/topics.ts";

/**
 * Terms that point to a topic. A trailing `*` matches any ending. Semicolons separate groups of strong terms that mean
 * the same, so "fresh" finds "stale" in any topic's fact. Weak terms also occur in questions about other topics.
 */
const vocabulary: Readonly<Record<Topic, { readonly strong: string; readonly weak: string }>> = {
  users: {
    strong:
      "dau, mau, daily active, monthly active, many daily, active user*, daily user*, user base, many user*, many people, many customer*, many client*, many visitor*, number of user*, who use*, who are; concurrent*, simultaneous*, at once, same time",
    weak: "how many, number of, scale, audience, online, are there",
  },
  load: {
    strong:
      "qps, rate of, request rate, write rate, what rate, rps, tps, traffic, throughput, per sec*, a second, per minute, per hour, per day, a day, each day, every day, per month, a month, volume, much load, the load, what load, expected load, what scale, the scale; peak*, busiest, rush; ratio, reads vs, mostly read*, read heavy, write heavy, fraction, percent, percentage, proportion; how often, how frequent*, frequency, interval",
    weak: "load, rate, scale, how many, number of, reads, writes, daily, spik*, burst*, busy",
  },
  latency: {
    strong:
      "latenc*, p50, p90, p95, p99, percentile*, response time*, ms, millisecond*, microsecond*, load time*, speed, performan*, overhead, responsive, snappy; how fast, how quick*, how soon, how late, deadline*; real time, realtime",
    weak: "fast, slow, quick*, delay*, wait*, take, takes, slo, sla, instant*, immediate*, respond*, target, acceptable, tolera*, how long, time",
  },
  availability: {
    strong:
      "availab*, uptime, downtime, nines, 99, sla, slas; rto, failover, recover*, disaster*; outage*, down, unavailable, unreachable, fail, fails, failure*, crash*, dies, dead, reliab*, fault toleran*, redundan*, resilien*, surviv*",
    weak: "slo, keep working, still work",
  },
  consistency: {
    strong:
      "consisten*, inconsisten*, acid, lineariz*, agree; stale*, eventual*, fresh*, refresh*, up to date, out of date, outdated, lag*, behind, immediate*, right away, instantly, propagat*, take effect, how current, how live, be live, visible, appear*, show up, shows up, showing up, reflect*, a while; ordering, ordered, in order, out of order, same order, reorder*, fifo; duplicat*, dedup*, exactly once, least once, most once, idempoten*, twice, double, oversell*, overbook*, unique*, collision*; conflict*, race, wins, tie, ties; durab*, loss, lose, losing, lost, drop*, rpo; own write*, see their own; delivery guarantee*, semantics; accura*, approximat*, exact, precis*, how strict*, overshoot*",
    weak: "guarantee*, strong*, strict*, same, see, correct*, how soon, how quick*, two, both, ok if, okay if, fine if, delay*",
  },
  keeping: {
    strong:
      "retention, retain*, history, ttl, expir*, archiv*, forever, indefinite*, permanent*, purge*, lifetime, delet*, we keep, to keep, kept, far back; storage, much data, dataset, much space",
    weak: "keep, store, stored, storing, save, old, years, size, how big, how large",
  },
  places: {
    strong:
      "geograph*, where are, where is, where do, where will, region*, global*, world*, countr*, continent*, international*, data center*, datacenter*, dc, dcs, nationwide, zone*, located, residency; distance, radius, km, miles, far away",
    weak: "where, city, cities, how far",
  },
  security: {
    strong:
      "secur*; auth, authentic*, log in, login, logged in, sign in, signed in, anonymous*, an account, sign up; authoriz*, privacy, private, public, permission*, access control, roles, who can, who is allowed; encrypt*, tls; abus*, spam*, fraud*, bot, bots, malicious, harm*, untrusted, trust*, sandbox*, attack*; complian*, regulat*, gdpr, pci, pii; audit*",
    weak: "access, allowed, sensitive, anyone",
  },
  money: { strong: "budget*, cost*, spend*, expens*, afford*, cheap*, dollar*", weak: "money, bill*" },
  limits: {
    strong:
      "constraint*, limitation*, limits, quota*, restrict*; dependenc*, third part*, external*, provider*, vendor*, stripe, paypal, psp, twilio, sendgrid, apns, fcm, downstream, legacy, ourselves; capacity, one server, single server, one node, single node, one instance, one machine",
    weak: "limit, limited, depend*, maximum, max, partner*, existing",
  },
  events: {
    strong:
      "incident*, happened, what changed, went wrong, go wrong, edge case*, failure mode*, symptom*; spik*, surge*, burst*, sudden*, seasonal*, flash sale*, black friday; viral, celebrit*, hot, hotspot*, skew*, popular, evenly",
    weak: "happen*, what if, crash*, recent*, deploy*, unusual, when did, restart*",
  },
  scope: {
    strong:
      "scope, we support, to support, feature*, non goal*, functional*, use case*, mvp, leave out, left out, ignore*, exclude*, focus; personaliz*, for everyone",
    weak: "support*, includ*, we need, i need, we have to, can people, skip*, build, cover, design, can user*, also, too, as well, just, only, what about, worry, handle",
  },
};

const stopWords =
  tokenize(`a about all an and any are as at away be by can could do does each ever for from get has have how i if in is it its
    long many much must my need no not of ok on one or our out per s should so some than that the their them there they this traffic data
    to too up us use user users was we what whats when where which who will with would you after also assume before but
    come did else give go handle just know let like look make me now okay only other people right see someone still then want while within work`);
const synonymGroups = `${topics.map((topic) => vocabulary[topic].strong).join("; ")};
  how long, duration, last, lasts, take, takes, minutes, days, year*; max, maximum, at most, up to, limited, cap;
  size, sizes, how big, how large, biggest, largest, payload, length, byte*, kb, mb, gb, tb, pb; image*, photo*, picture*, pic, pics, media;
  offline, no signal, disconnect*, connectivity; platform*, device*, mobile, desktop, phone*, laptop*, ios, android;
  rank*, sort*; average*, avg, typical*, usual*; friend*, follower*; symbol*, ticker*; job, jobs, task*; doc, docs, document*; pay, pays, payment*, card*;
  bidder*, participant*, contestant*; cancel*, withdraw*, retract*, undo; bulk, batch*; tier*, premium, paid`.split(
  /;\s+/,
);

/** A weak term scores 1. A word or synonym that occurs in several facts scores less. */
const weights = { keyword: 4, strong: 2.5, word: 2.5, synonym: 2, promptWord: 0.4, noFact: 0.75 } as const;
const minScore = 1.2;
const maxMatches = 3;

function countTerms(terms: string, words: readonly string[]): number {
  const sentence = ["", ...words, ""].join(" ");
  return terms.split(/[,;] /).filter((term) => sentence.includes(` ${term} `.replace("* ", ""))).length;
}

/** Returns the stems of a text's meaningful words. */
export const stemsOf = (text: string): readonly string[] =>
  excluding(tokenize(text.replace(/(?<=[a-z]{2})(?=[A-Z][a-z])/g, " ")), stopWords).map(stemWord);

export function countSharedStems(text: string, other: string): number {
  const known = stemsOf(other);
  return stemsOf(text).filter((stem) => known.includes(stem)).length;
}

/** Returns a text's stems, synonym groups, and counted nouns, by which "how many seats" finds "500 seats". */
function keysOf(text: string): readonly string[] {
  const words = tokenize(text.replace(/\/s\b/g, " per second"));
  const stems = stemsOf(words.join(" "));
  const counted = words.filter((_, index) => /^(?:many|\d+|[mb]illion)$/.test(words[index - 1] ?? ""));
  return unique([
    ...stems,
    ...counted.map((word) => `# ${stemWord(word)}`),
    ...synonymGroups.filter((group) => countTerms(group, words) > 0),
  ]);
}

/** Returns the topics that a clarifying question is about, best first, by their vocabulary and best matching sentence. */
export function matchTopics(text: string, question: Question): readonly Topic[] {
  const sentencesOf = (topic: Topic) => question.facts[topic]?.says.split(/[.!?]\s/) ?? [];
  const facts = topics.map((topic) => ({ topic, sentences: sentencesOf(topic).map(keysOf) }));
  const [words, asked, prompt] = [tokenize(text), keysOf(text), keysOf(question.asks)];
  const weightOf = (key: string): number =>
    (synonymGroups.includes(key) ? weights.synonym : weights.word * (prompt.includes(key) ? weights.promptWord : 1)) /
    Math.sqrt(facts.filter(({ sentences }) => sentences.flat().includes(key)).length);
  return facts
    .map(({ topic, sentences }) => {
      const { strong, weak } = vocabulary[topic];
      const overlaps = sentences.map((keys) => sumBy(asked, (key) => (keys.includes(key) ? weightOf(key) : 0)));
      const terms = weights.strong * Math.sqrt(countTerms(strong, words)) + Math.sqrt(countTerms(weak, words));
      const own = weights.keyword * Math.sqrt(countTerms(question.facts[topic]?.keywords?.toLowerCase() ?? "", words));
      return { topic, score: own + terms * (sentences.length > 0 ? 1 : weights.noFact) + Math.max(0, ...overlaps) };
    })
    .filter(({ score }) => score >= minScore)
    .toSorted(descending(({ score }) => score))
    .slice(0, maxMatches)
    .map(({ topic }) => topic);
}

/** Returns the sentence of the prompt that has more than half of a question's words, and a number if it asks for one. */
function findInPrompt(text: string, { asks }: Question): string | undefined {
  const stems = stemsOf(text.replace(/daily/i, "day"));
  const countMissing = (sentence: string): number =>
    excluding(stems, stemsOf(sentence.replace(/daily/i, "day"))).length;
  // The opening "Design a…" names the subject of most questions without answering them.
  const isInformative = (sentence: string): boolean =>
    /\d|hundred|thousand|illion/.test(sentence) || !(/^design /i.test(sentence) || /how (?!do)/i.test(text));
  const best = minBy(asks.split(/(?<=[.!?])\s+|\n/).filter(isInformative), countMissing);
  return best && countMissing(best) < stems.length / 2 ? best : undefined;
}

/** Returns the event that answers a clarifying question. The recording must contain all facts. */
export function replyTo(text: string, recording: Recording): InterviewEventData {
  const [topic] = matchTopics(text, recording.question);
  if (topic && knownTopics(recording).includes(topic)) return { type: "topic", topic, text };
  const sentence = findInPrompt(text, recording.question);
  return sentence ? { type: "message", text: sentence, isAutomatic: true } : { type: "assumption", text };
}

/** Also answers the other topics that a question names, as in "What latency and availability do we need?" */
export function repliesTo(text: string, recording: Recording): readonly InterviewEventData[] {
  const reply = replyTo(text, recording);
  const clauses = text.split(/ and |[,?] /);
  if (reply.type !== "topic" || clauses.length === 1) return [reply];
  const named = clauses.flatMap((clause) =>
    matchTopics(clause, recording.question)
      .slice(0, 1)
      .filter((topic) => countTerms(vocabulary[topic].strong, tokenize(clause)) > 0),
  );
  const others = knownTopics(recording).filter((topic) => topic !== reply.topic && named.includes(topic));
  return [reply, ...others.slice(0, maxMatches - 1).map((topic) => ({ type: "topic", topic }) as const)];
}

/** Returns the topics that the question has an answer for. */
export const knownTopics = (recording: Recording): readonly Topic[] =>
  topics.filter((topic) => answerForTopic(topic, recording.question, specOf(recording)) !== null);
