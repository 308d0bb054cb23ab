import * as fc from "fast-check";

const symbols = '-> --> -- ~> => ..> <- <-> → || { } ( ) , ; # : " “ ” + ⏎ [ ] \\'.split(" ");
const amounts = [
  "x4",
  "3x",
  "3 x",
  "10k/s",
  "reads 900/s",
  "writes 100/s",
  "40 ms",
  "5M per day",
  "1,5k/s",
  "10 000/s",
  "*4",
  "3",
  "(8 shards)",
  "with 2 read replicas",
  "95% hit rate",
  "99.9%",
  "p99 < 200ms",
  "timeout 2s",
  "3 retries",
  "500GB",
];
const phrases = [
  ...[": on write", ": 10%", ": x3 async", ": batch 1000", ": on miss", ': "POST 10%"', "always", "insert"],
  ...["calls", "reads from", "publishes to", "consumes from", "and", "(dynamodb)", "(worker)", "(uses redis)"],
  ...["view", "\nview Data {", "\nview Data { api, pg }", "journey"],
];
const names = [
  ..."redis api pg lb kafka worker eu-west vpc fans shop API Redis Pg C# cache:6379 __proto__ constructor".split(" "),
  ...["web app", "search api", "Search & rank", "us-east-1", "a(b)c"],
];
const blanks = [" ", "\n", "\r\n", "\t", " # ", ": ", "; "];

const piece = fc.oneof(
  { weight: 6, arbitrary: fc.constantFrom(...names) },
  { weight: 4, arbitrary: fc.constantFrom(...symbols) },
  { weight: 3, arbitrary: fc.constantFrom(...amounts) },
  { weight: 3, arbitrary: fc.constantFrom(...phrases) },
  { weight: 2, arbitrary: fc.constantFrom(...blanks) },
  { weight: 1, arbitrary: fc.string({ maxLength: 6 }) },
  { weight: 1, arbitrary: fc.string({ unit: "binary", maxLength: 3 }) },
);

/** Generates arbitrary quick add input, such as typos, incomplete phrases, and pasted text. */
export const randomQuickAddInput: fc.Arbitrary<string> = fc
  .tuple(fc.array(piece, { maxLength: 30 }), fc.constantFrom(" ", " ", ""))
  .map(([pieces, between]) => pieces.join(between));

const component = fc
  .tuple(
    fc.constantFrom(..."users,lb,api,foo,rails app,maps api,redis,pg,mysql,replica,kafka,worker,stripe,s3".split(",")),
    fc.constantFrom(
      ...Array<string>(8).fill(""),
      " x3",
      " 1k/s",
      " writes 5M/day",
      " (8 shards)",
      " 90%",
      " with 2 replicas",
      " (dynamodb)",
    ),
  )
  .map((tokens) => tokens.join(""));
const label = fc.constantFrom(
  ...Array<string>(6).fill(""),
  ...[": on write", ": on read x3", ": 10%", ": always", ": async batch 50", ": timeout 2s", ": not a reply"],
  ...[": insert", ': "insert"', ": \\10%", ": get\\, cached: 25%"],
);
const arrow = fc.constantFrom("->", "->", "->", "~>", "=>", "..>", "publishes to", "reads from");

/** Generates valid text syntax in which some values are explicit and others are left to inference. */
export const randomSketchText: fc.Arbitrary<string> = fc
  .array(fc.tuple(component, arrow, component, label), { minLength: 1, maxLength: 10 })
  .map((rows) => rows.map(([source, operator, target, text]) => `${source} ${operator} ${target}${text}`).join("\n"));
