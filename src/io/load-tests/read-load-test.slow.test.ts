import { describe, expect, test } from "vitest";
import { seededRandom } from "#src/core/util/random.ts";
import { encodeGatlingLog, loadTestOutputs as outputs, readRun, readRuns } from "#tests/support/load-test-outputs.ts";
import { bySize, range } from "#tests/support/sample-size.ts";
import { identifyFile } from "../files/identify-file.ts";
import { openFiles } from "../open-file.ts";
import { cleanLabel } from "./clean-label.ts";
import type { LoadTestReading } from "./load-test.ts";
import { readLoadTest } from "./read-load-test.ts";

const encode = (text: string) => new TextEncoder().encode(text);
const codesOf = ({ caveats }: LoadTestReading) => caveats.map(({ code }) => code);
const errorOf = (input: string | Uint8Array) => {
  const result = readLoadTest(input);
  return result.ok ? "" : result.problem.message;
};

type Name = keyof typeof outputs;
const _ = null;

describe("readings", () => {
  // Requests, completed per second, error rate, users, and then the mean, p50, p90, p95, and p99.
  test.each<[Name, string, readonly (number | null)[]]>([
    ["k6Summary", "k6 closed", [2000, 100, 0.2, 10, 30, 25, 50, 60, 90]],
    ["k6Export", "k6 open", [600, 60, 0, 5, 30, 25, 50, 60, _]],
    ["k6OldConsole", "k6 closed", [3000, 50, 0.01, 4, 0.9, 0.8, 1500, 61_000, _]],
    ["k6Console", "k6 open", [3000, 100, 0.1, 6, 28, 26, 43, 45, 52]],
    ["k6Csv", "k6 closed", [20, 2.2198, 0.25, 2, 19.5, 19, 27, 28, _]],
    ["k6Points", "k6 closed", [20, 2.2198, 0.25, 2, 19.5, 19, 27, 28, _]],
    ["jmeterCsv", "JMeter closed", [20, 1.8995, 0.25, 2, 1019.5, 1019, 1027, 1028, _]],
    ["jmeterRows", "JMeter closed", [20, 1.8995, 0.25, _, 1019.5, 1019, 1027, 1028, _]],
    ["jmeterXml", "JMeter closed", [20, 1.8995, 0.25, 2, 1019.5, 1019, 1027, 1028, _]],
    ["jmeterAggregate", "JMeter closed", [4000, 40.5, 0.01125, _, 120, 100, 200, 300, 1400]],
    ["jmeterTranslated", "JMeter closed", [4000, 40.5, 0.01125, _, 120, 100, 200, 300, 1400]],
    ["jmeterSummary", "JMeter closed", [30, 0.5, 0.1, _, 120, _, _, _, _]],
    ["jmeterStatistics", "JMeter closed", [4000, 40.5, 0.01, _, 120, 100, 200, 300, 400]],
    ["jmeterConsole", "JMeter closed", [900, 15, 0.01, _, 55, _, _, _, _]],
    ["locustStats", "Locust closed", [3000, 50.25, 0.01, _, 42.125, 40, 70, 90, 1200]],
    ["locustHistory", "Locust closed", [40, 20, 0.05, 5, 15.5, 14, 20, 25, 30]],
    ["locustConsole", "Locust closed", [3000, 50.25, 0.01, 20, 42, 40, 70, 90, 120]],
    ["gatlingLog", "Gatling null", [20, 2.0989, 0.25, 1, 19.5, 19, 27, 28, _]],
    ["gatlingOldLog", "Gatling null", [20, 2.0989, 0.25, _, 19.5, 19, 27, 28, _]],
    ["gatlingStats", "Gatling null", [1000, 20, 0.1, _, 50, 40, _, 95, 99]],
    ["gatlingScript", "Gatling null", [1000, 20, 0.1, _, 50, 40, _, 95, 99]],
    ["gatlingOldConsole", "Gatling null", [1000, 20.5, 0.1, _, 50, 40, _, 95, 99]],
    ["gatlingConsole", "Gatling null", [12_000, 1200.5, 0, _, 50, 40, _, 95, 1099]],
    ["wrk", "wrk closed", [6000, 200, 0.02, 8, 40, 0.95, 70, _, 1200]],
    ["wrk2", "wrk2 open", [30_000, 500, 0, 10, 17_500.5, 17_500, 27_500, 28_750.25, 29_750]],
    ["vegeta", "vegeta open", [6000, 99.834, 0.005, _, 1.5, 0.9, 2, 3, 40]],
    ["vegetaReport", "vegeta open", [6000, 99.834, 0.005, _, 1.5, 0.9, 2, 3, 40]],
    ["vegetaCsv", "vegeta open", [20, 2.0989, 0.25, _, 19.5, 19, 27, 28, _]],
    ["vegetaResults", "vegeta open", [20, 2.0989, 0.25, _, 19.5, 19, 27, 28, _]],
    ["hey", "hey closed", [2000, 200, 0.05, 4, 20, 18, 30, 35, 50]],
    ["heyCsv", "hey closed", [20, 2.0989, 0.25, _, 19.5, 19, 27, 28, _]],
    ["bombardier", "bombardier closed", [5000, 500, 0.02, 4, 8, 7, 12, 14, 20]],
    ["loadGenerator", "HTTP Load Generator open", [200, 100, 0.05, _, 14.737, _, _, _, _]],
  ])("reads %s", (name, tool, expected) => {
    const run = readRun(outputs[name]);
    const { mean, p50, p90, p95, p99 } = run.latencyMs;
    const actual = [run.requests, run.completedPerSecond, run.errorRate, run.users, mean, p50, p90, p95, p99];
    expect(`${run.tool} ${run.loop}`).toBe(tool);
    expect(actual).toEqual(expected.map((value) => (value === null ? null : expect.closeTo(value, 3))));
    expect(identifyFile({ path: "result", bytes: encode(outputs[name]) }).isLoadTest).toBe(true);
  });

  test("reads Gatling's binary log, even if it ends in the middle of a record", () => {
    const bytes = encodeGatlingLog();
    expect(readRun(bytes)).toEqual({ ...readRun(outputs.gatlingLog), format: "binary log" });
    expect(readRun(bytes.slice(0, -8)).requests).toBe(19);
    expect(identifyFile({ path: "simulation.log", bytes }).isLoadTest).toBe(true);
  });

  test.each<[Name, readonly string[]]>([
    ["k6Console", ["login 80"]],
    ["k6Csv", ["GET https://shop.test/cart 19", "GET https://shop.test/home 20"]],
    ["jmeterXml", ["cart & pay 1019", "home 1020"]],
    ["jmeterStatistics", ["home 120"]],
    ["locustStats", ["GET /home 40.5", "POST /cart, express 45.375"]],
    ["locustConsole", ["GET /home 40", "POST /cart 45"]],
    ["gatlingStats", ["home 50"]],
  ])("lists the endpoints of %s", (name, expected) => {
    expect(readRun(outputs[name]).endpoints.map((row) => `${row.name} ${row.latencyMs.mean}`)).toEqual(expected);
  });

  test("separates the latency of successful requests", () => {
    expect(readRun(outputs.k6Summary).successLatencyMs?.mean).toBe(35);
    expect(readRun(outputs.gatlingOldConsole).successLatencyMs?.mean).toBe(54);
    expect(readRun(outputs.heyCsv).successLatencyMs?.mean).toBe(20);
  });

  test.each<Name>([
    "k6Console",
    "k6OldConsole",
    "k6Csv",
    "jmeterCsv",
    "jmeterXml",
    "jmeterConsole",
    "locustStats",
    "locustConsole",
    "gatlingLog",
    "gatlingConsole",
    "wrk",
    "wrk2",
    "vegeta",
    "vegetaReport",
    "hey",
    "heyCsv",
  ])("reads two runs of %s in one file", (name) => {
    const run = readRun(outputs[name]);
    expect(readRuns(`${outputs[name]}\n${outputs[name]}`)).toEqual([run, run]);
  });

  test("infers hey's workers if they were idle at the end of a short run", () => {
    expect(readRun(outputs.hey.replace(/(Average:\s+)[\d.]+/, "$10.0790")).users).toBe(16);
  });

  test("reads the output of two tools in one file", () => {
    expect(readRuns(`Before\n${outputs.wrk}\nAfter\n${outputs.hey}`).map(({ tool }) => tool)).toEqual(["wrk", "hey"]);
  });
});

describe("changed files", () => {
  const mapCells = (csv: string, separator: string, change: (cell: string) => string) =>
    csv
      .split("\n")
      .map((line) =>
        line
          .split(/,(?=(?:[^"]*"[^"]*")*[^"]*$)/)
          .map(change)
          .join(separator),
      )
      .join("\r\n");
  const localize = (cell: string, locale: string) =>
    /^\d+(?:\.\d+)?$/.test(cell) ? Number(cell).toLocaleString(locale, { maximumFractionDigits: 9 }) : cell;

  test.each<Name>(["k6Csv", "jmeterCsv", "jmeterAggregate", "locustStats", "locustHistory", "heyCsv", "loadGenerator"])(
    "gives the same readings after a spreadsheet saves %s",
    (name) => {
      const csv = outputs[name];
      const tabs = mapCells(csv, "\t", (cell) => cell);
      const variants = [
        mapCells(csv, ";", (cell) => cell.replace(/^(\d+)\.(\d+%?)$/, "$1,$2")),
        mapCells(csv, ";", (cell) => localize(cell, "de-DE")),
        mapCells(csv, ",", (cell) => (cell.startsWith('"') ? cell : `"${localize(cell, "en-US")}"`)),
        `\ufeffsep=,\nLoad test, March 3\n,,,\n${csv}\n,,,\n`,
        csv.replace(/.*/, (header) => header.toUpperCase()).replace(/true|false/g, (word) => word.toUpperCase()),
        encode(`\ufeff${tabs}`),
      ];
      for (const variant of variants) expect(readRun(variant)).toEqual(readRun(csv));
    },
  );

  test.each<Name>(["k6Summary", "k6Console", "locustConsole", "gatlingConsole", "wrk2", "vegeta", "hey"])(
    "ignores colors and log prefixes around %s",
    (name) => {
      for (const prefix of ["2024-05-01T10:00:00.1234567Z ", "[10:00:00] [INFO] ", "load-1  | "]) {
        const lines = outputs[name].split("\n").map((line) => `${prefix}\x1b[32m${line}\x1b[0m`);
        expect(readRun(`Starting\r\n${lines.join("\r\n")}`)).toEqual(readRun(outputs[name]));
      }
    },
  );

  test.each<Name>(["jmeterCsv", "jmeterRows", "k6Csv", "locustHistory"])(
    "reports the rounded timestamps of %s",
    (name) => {
      const run = readRun(outputs[name].replace(/\b17\d{11}\b/g, "1.7E+12").replace(/\b17\d{8}\b/g, "1.7E+09"));
      expect(run).toMatchObject({ completedPerSecond: null, latencyMs: readRun(outputs[name]).latencyMs });
      expect(run.caveats.find(({ code }) => code === "no-rate")?.message).toMatch(/spreadsheet rounded/);
    },
  );

  test("counts the rows that it can't read", () => {
    const run = readRun(outputs.heyCsv.replace("0.0110", "#VALUE!"));
    expect([run.requests, codesOf(run)]).toEqual([19, expect.arrayContaining(["skipped-rows"])]);
  });
});

describe("unquoted text in failed rows", () => {
  const header =
    "timeStamp,elapsed,label,responseCode,responseMessage,threadName,dataType,success,failureMessage,bytes,sentBytes,grpThreads,allThreads,URL,Latency,IdleTime,Connect\n";
  const jmeterRow = "TIME,20,List,STATUS,@,Users @,text,RESULT,@,1200,120,5,5,http://shop.test/@,18,0,1";
  const tableOf = (row: string, textOf: () => string) =>
    range(40)
      .map((index) =>
        row
          .replace("TIME", `${1_735_725_600_001 + 50 * index}`)
          .replace("STATUS", index % 20 ? "200" : "503")
          .replace("RESULT", `${index % 20 > 0}`)
          .replace(/@/g, () => (index % 20 ? "" : textOf())),
      )
      .join("\n");
  const layouts = [
    ["JMeter", header, jmeterRow],
    ["JMeter's label", header, jmeterRow.replaceAll("@", "").replace("List", "@")],
    ["JMeter without a header", "", jmeterRow],
    [
      "k6",
      "metric_name,timestamp,metric_value,error,error_code,expected_response,method,name,status\n",
      "http_req_duration,TIME,20,@,,RESULT,GET,/a@,STATUS",
    ],
    ["vegeta", "", "TIME000000,STATUS,20000000,0,2,@,b2s=,,1,GET,http://shop.test/,"],
  ];

  test.each(layouts)("realigns %s", (_layout, start, row) => {
    const { users } = readRun(start + tableOf(row, () => "Busy"));
    for (const text of [
      "Busy, try later",
      "got 1,2,3",
      "Busy\n\n at line 3, retry",
      '"Busy',
      '"Busy" now, 5" disk',
      "a,b,true,c",
    ])
      expect(readRun(start + tableOf(row, () => text)), text).toMatchObject({ requests: 40, errorRate: 0.05, users });
  });

  test.each(layouts)("never lowers the error rate of %s", (_layout, start, row) => {
    const random = seededRandom(3);
    const pieces = [",", ",", '"', "\n", "busy", "7", " "];
    for (const _run of range(bySize({ small: 20, full: 1000 }))) {
      const text =
        start +
        tableOf(row, () =>
          range(4)
            .map(() => pieces[random.below(pieces.length)])
            .join(""),
        );
      expect([0.05, null], text).toContain(readRun(text).errorRate);
    }
  });

  test("has no error rate if a result is lost, unless the file was only cut off", () => {
    const run = readRun(outputs.gatlingLog.replace("cart", "ca\nrt"));
    expect([run.errorRate, codesOf(run)]).toEqual([null, expect.arrayContaining(["unknown-errors"])]);
    expect(readRun(outputs.jmeterAggregate.replaceAll(".", ",")).errorRate).toBeNull();
    expect(readRun(`${outputs.jmeterCsv}\n1700000011000,12,ho`).errorRate).toBe(0.25);
  });

  test("reads a comma in a report's label, and markup in an XML attribute", () => {
    expect(readRun(outputs.locustStats.replaceAll('"', ""))).toEqual(readRun(outputs.locustStats));
    expect(readRun(outputs.jmeterXml.replaceAll(' s="false"', ' rm="<b>Busy</b>"$&')).errorRate).toBe(0.25);
  });
});

describe("caveats", () => {
  test.each<[string, string, readonly string[]]>([
    ["a backlog", outputs.wrk2, ["overloaded"]],
    ["a slow service", outputs.vegeta.replace(/\] +300µs.*/, "] 4s, 5s, 5s, 6s, 6s, 6s, 7s"), []],
    ["dropped iterations", outputs.k6Export, ["dropped-requests"]],
    ["mostly errors", outputs.vegeta.replace("200:5970  503:30", "0:4000  200:2000"), ["mostly-failed"]],
    ["cold starts", outputs.vegeta.replace("1.5ms", "12ms"), ["two-modes"]],
    ["a few samples", outputs.vegetaCsv, ["few-samples"]],
    ["only means", outputs.loadGenerator, ["no-percentiles"]],
    ["stalls", outputs.bombardier, ["includes-failures", "closed-loop", "coordinated-omission"]],
    [
      "socket errors",
      outputs.wrk2.replace("Requests/sec", "Socket errors: connect 0, read 3\n$&"),
      ["overloaded", "unknown-errors"],
    ],
  ])("describes %s", (_case, text, expected) => {
    expect(codesOf(readRun(text))).toEqual(expected);
  });

  test("computes the rate of k6's machine-readable summary", () => {
    const metrics = [
      { name: "http_reqs", values: { count: 6000 } },
      { name: "http_req_duration", values: { avg: 24 } },
    ];
    expect(readRun(JSON.stringify({ config: { duration: 60 }, results: { metrics } })).completedPerSecond).toBe(100);
  });

  test.each([
    [24.6, "closed", null],
    [20, "open", expect.closeTo(1665.5, 0)],
  ])("tells k6's executors apart by idle time, if iterations take %d ms", (avg, loop, offeredPerSecond) => {
    const [count, vus] = [
      { count: 1459, rate: 121.5 },
      { value: 3, min: 3, max: 3 },
    ];
    const metrics = {
      http_req_duration: { avg },
      iteration_duration: { avg },
      http_reqs: count,
      iterations: count,
      dropped_iterations: { count: 18_541 },
      vus,
      vus_max: vus,
    };
    expect(readRun(JSON.stringify({ metrics }))).toMatchObject({ loop, offeredPerSecond });
  });

  test("reads k6's samples as a closed loop if it drops all iterations at once", () => {
    const drop = (count: number) => `\ndropped_iterations,1700000010,${count},,,,`;
    expect([drop(9), drop(1).repeat(9)].map((rows) => readRun(outputs.k6Csv + rows).loop)).toEqual(["closed", "open"]);
  });

  test("gives the offered rate of an open loop", () => {
    const rates = [outputs.k6Export, outputs.wrk2, outputs.vegeta].map((text) => readRun(text).offeredPerSecond);
    expect(rates).toEqual([100, 1000, 100]);
  });
});

describe("other input", () => {
  test.each([
    ["", /is empty/],
    ["name,count\napi,3", /isn't a load test result/],
    ["timeStamp,elapsed,label,success\n", /JMeter result has no readable requests/],
    ["Method,Name,Error,Occurrences\nGET,/,500,3", /_stats\.csv/],
    [outputs.k6Summary.slice(0, 400), /JSON is invalid/],
    ["metric_name;timestamp;metric_value\nhttp_req_duration;1700000001;245.591.442", /decimals into thousands/],
    [outputs.wrk.repeat(501), /over 500 runs/],
    [Uint8Array.of(0x1f, 0x8b, 8, 0, 0xff), /extract it/],
    [Buffer.from(outputs.wrk, "utf16le"), /save it as UTF-8/],
    [Buffer.from(`Köln\n${outputs.jmeterCsv}`, "latin1"), /save it as UTF-8/],
    [new Uint8Array(200_000_001), /over 200 MB/],
  ])("explains why it can't read input %#", (input, message) => {
    expect(errorOf(input)).toMatch(message);
  });

  test.each([
    ["GET https://admin:hunter2@shop.test/cart?token=abc#top", "GET https://shop.test/cart"],
    ["https://hunter2@shop.test/cart;jsessionid=A1", "https://shop.test/cart"],
    ["/hooks/T01/a1b2c3d4e5f6a7b8c9d0/send", "/hooks/T01/…/send"],
    ["/reset/eyJhbGciOi.eyJzdWIi.c2ln", "/reset/…"],
    ["login password=hunter2", "login password=…"],
    ["Step #2: CheckoutWithSavedPaymentMethod?", "Step #2: CheckoutWithSavedPaymentMethod?"],
  ])("removes the secrets from %s", (label, expected) => {
    expect(cleanLabel(label)).toBe(expected);
  });

  test("keeps no secret from a URL in any layout", () => {
    expect(JSON.stringify(Object.values(outputs).map(readRuns))).not.toContain("hunter2");
  });

  test("points to calibration if a result is opened as a design", () => {
    const opened = openFiles([{ path: "run.txt", bytes: encode(outputs.wrk) }], {});
    expect(opened.ok ? [] : opened.problem.problems).toMatchObject([
      { message: '"run.txt" is a load test result, not a design.', expected: expect.stringContaining("calibrate") },
    ]);
  });

  test.each([
    JSON.stringify({ format: "plimsoll", version: 1, name: outputs.wrk, nodes: [] }),
    `# Notes\n${outputs.wrk}\n\`\`\`mermaid\nflowchart LR\n  a --> b\n\`\`\``,
    '[{"parent": "a", "child": "b", "callCount": 3}]',
    '"id","name","kind","requests_per_second","mean_ms"\n"api","API","service",10,5',
  ])("doesn't claim another format's file %#", (text) => {
    expect(identifyFile({ path: "file", bytes: encode(text) }).isLoadTest).toBe(false);
  });
});
