import { isSubset } from "#src/core/util/collections.ts";
import { removeControlCodes } from "#src/core/util/control-chars.ts";

export const maxLoadTestBytes = 200_000_000;

/** The columns that identify a table, in any order, spelled as by `toColumnKeys`. */
const tableColumns = {
  k6Csv: "metricname metricvalue",
  jmeterCsv: "elapsed label success",
  jmeterReport: "label samples average",
  locustHistory: "timestamp usercount totalrequestcount",
  locustStats: "name requestcount",
  locustFailures: "name error occurrences",
  heyCsv: "responsetime statuscode",
  loadGeneratorCsv: "loadintensity successfultransactions",
};

/** The first row of a table that has no header. A spreadsheet can round the timestamp to a form such as 1.6E+12. */
export const headerlessRows: Readonly<Record<"jmeterRows" | "vegetaCsv", RegExp>> = {
  jmeterRows:
    /^"?(?:\d{13}|\d[.,]\d{1,12}E\+12|\d{4}[/-]\d\d[/-]\d\d[ T][\d:.]{8,12})(?:"?[,;\t] ?"?)\d{1,9}"?[,;\t].{0,999}[,;\t] ?"?(?:true|false)\b/im,
  vegetaCsv: /^"?(?:\d{19}|\d[.,]\d{1,18}E\+18)(?:"?[,;\t] ?"?\d{1,15}){4}"?[,;\t]/im,
};

/** Text that only one layout contains. The first match is used. */
export const signatures = {
  jmeterXml: /<testResults\b/,
  gatlingLog: /\t\d{13}\t\d{13}\t(?:OK|KO)\b|^RUN\t.{0,999}\t\d{13}\t/m,
  k6Points: /"type": ?"Point"[^\n]{0,999}"metric": ?"|"metric": ?"\w{1,99}",\s{0,9}"type": ?"Point"/,
  k6Summary: /"(?:http_req|grpc_req|iteration)_duration"(?: ?:\s{0,9}\{|,\s{0,99}"(?:type|contains|values)")/,
  jmeterStatistics: /"meanResTime" ?:/,
  gatlingStats: /"meanNumberOfRequestsPerSecond" ?:/,
  vegetaReport: /"latencies" ?:\s{0,9}\{[^{}]{0,400}"99th"/,
  vegetaResults: /"latency": ?\d{1,19},\s{0,9}"bytes_out"|"bytes_out": ?\d{1,19},\s{0,9}"latency"/,
  bombardierJson: /"timeTakenSeconds" ?:/,
  k6Console: /(?:http|grpc)_req_duration\.{2,200}:/,
  locustConsole: /# reqs\s{1,99}# fails/,
  gatlingConsole: /> request count\s{1,200}[|\d]/,
  jmeterConsole: /summary =\s{1,20}\d{1,15} in\s/,
  wrkConsole: /\d requests in \d{1,9}\.\d\d[a-z]{1,2}, /,
  vegetaConsole: /Requests\s{1,99}\[total[\],]/,
  heyConsole: /Slowest:\s{1,20}[\d.]{1,20}\ssecs/,
} as const;

export type LoadTestLayout = keyof typeof tableColumns | keyof typeof headerlessRows | keyof typeof signatures;

/** Other names for a column, from older versions and from JMeter's plugins and dashboard. */
const columnSynonyms: ReadonlyMap<string, string> = new Map([
  ["samplerlabel", "label"],
  ["count", "samples"],
  ["requests", "requestcount"],
]);

/** Ignores letter case, spacing, punctuation, and a unit of milliseconds. */
function toColumnKey(name: string): string {
  const key = name
    .slice(0, 99)
    .toLowerCase()
    .replace("/s", "persecond")
    .replace(/^aggregate_report|\(ms\)|[^a-z\d]/g, "");
  return columnSynonyms.get(key) ?? key;
}

/** JMeter translates the header of its aggregate report, but the positions of the percentiles identify it. */
export function toColumnKeys(names: readonly string[]): readonly string[] {
  const keys = names.map(toColumnKey);
  const isAggregate = names[9]?.includes("%") && ["90", "95", "99"].every((key, at) => keys[at + 4]?.includes(key));
  return isAggregate && !keys.includes("samples")
    ? "label samples average median 90 95 99 min max error throughput".split(" ")
    : keys;
}

/** Returns the layout that a line is the header of. */
export function layoutOfHeader(line: string): LoadTestLayout | undefined {
  const keys = toColumnKeys(line.split(/[,;\t|]/, 200));
  const matches = ([, columns]: [string, string]) => isSubset(columns.split(" "), keys);
  return Object.entries(tableColumns).find(matches)?.[0] as LoadTestLayout | undefined;
}

/** A title, export details, or a code fence can come before a table. */
export const maxLinesBeforeTable = 30;

/** The prefixes of GitHub Actions, Jenkins, Maven, kubectl, and Docker Compose logs. */
const logPrefixes =
  /^(?:(?:[^\t\n]{1,99}\t[^\t\n]{1,99}\t)?\d{4}-\d\d-\d\dT[\d:.]{8,18}Z |\[[\w :.,/+-]{1,99}\] |[\w.-]{1,99} {1,30}\| (?=\D)){1,3}/gm;

/** Removes what a terminal, a CI log, or a web page adds to a tool's output. Line numbers stay the same. */
export function cleanOutput(text: string): string {
  return removeControlCodes(text).replace(/\r\n?/g, "\n").replace(logPrefixes, "").replaceAll("\u00a0", " ");
}

/** Returns the layouts that cleaned text matches, most specific first. */
export function detectLayouts(text: string): readonly LoadTestLayout[] {
  const firstLines = text.slice(0, 20_000).split("\n", maxLinesBeforeTable);
  const matching = (patterns: Readonly<Record<string, RegExp>>, sample: string) =>
    Object.keys(patterns).filter((layout) => patterns[layout]?.test(sample)) as LoadTestLayout[];
  return [
    ...firstLines.flatMap((line) => layoutOfHeader(line) ?? []),
    ...matching(headerlessRows, firstLines.join("\n")),
    ...matching(signatures, text),
  ];
}

/** Samples are recognized by their start, and a summary is at the end of a long log. */
export function sampleEnds(text: string): string {
  return text.length > 400_000 ? `${text.slice(0, 200_000)}\n${text.slice(-200_000)}` : text;
}

/** Recognizes a load test result without loading a reader. Check for a design first, as its notes can quote one. */
export function isLoadTest(text: string): boolean {
  return detectLayouts(cleanOutput(sampleEnds(text))).length > 0;
}

/** Gatling's binary log starts with a zero byte and its version as a string with a 32-bit length. */
export function isGatlingBinary(bytes: Uint8Array): boolean {
  return bytes.length > 20 && /^\0{4}[^\0]\d\.\d\d?\.\d/.test(String.fromCharCode(...bytes.subarray(0, 12)));
}
