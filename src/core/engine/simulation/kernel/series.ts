import * as cause from "./failure-causes.ts";
import type { JourneyState } from "./journey-state.ts";
import { JourneyCounts } from "./meters.ts";
import type { NodeState } from "./node-state.ts";
import { QuantileSketch } from "./quantile-sketch.ts";
import type { StationState } from "./station-state.ts";
import { Tape } from "./tape.ts";
import { Doubles, List } from "./typed-arrays.ts";

export class JourneySeries {
  private readonly offered: Tape = new Tape();
  private readonly completed: Tape = new Tape();
  private readonly failedByCause: List<Tape>;
  private readonly meanMs: Tape = new Tape();
  private readonly p50Ms: Tape = new Tape();
  private readonly p99Ms: Tape = new Tape();
  /** The counts at the end of the previous interval. */
  private readonly counts: JourneyCounts = new JourneyCounts();
  /** Latencies in the current interval. If the warm-up ended mid-interval, earlier ones are in `warmUpLatencies`. */
  readonly latencies: QuantileSketch = new QuantileSketch();
  private readonly warmUpLatencies: QuantileSketch = new QuantileSketch();
  private hasWarmUpLatencies: boolean = false;
  /** Latencies in completed intervals since measurement started. */
  private readonly measured: QuantileSketch = new QuantileSketch();
  private readonly mergeBuffer: QuantileSketch = new QuantileSketch();

  constructor() {
    const tapes = new List<Tape>(cause.COUNT);
    for (let index = 0; index < cause.COUNT; index++) tapes[index] = new Tape();
    this.failedByCause = tapes;
  }

  startMeasuring(): void {
    this.warmUpLatencies.merge(this.latencies);
    this.hasWarmUpLatencies = true;
    this.latencies.clear();
    this.measured.clear();
  }

  /**
   * Returns the latencies of successful requests since measurement started. The result is valid until the next call.
   */
  measuredLatencies(): QuantileSketch {
    return this.mergeWithCurrent(this.measured);
  }

  private mergeWithCurrent(earlier: QuantileSketch): QuantileSketch {
    this.mergeBuffer.clear();
    this.mergeBuffer.merge(earlier);
    this.mergeBuffer.merge(this.latencies);
    return this.mergeBuffer;
  }

  /** Appends the data point for the interval that just ended. `counts` is cumulative since the start of the run. */
  close(counts: JourneyCounts): void {
    this.offered.put(counts.offered - this.counts.offered);
    this.completed.put(counts.completed - this.counts.completed);
    for (let index = 0; index < cause.COUNT; index++) {
      this.failedByCause[index]!.put(counts.failedByCause[index]! - this.counts.failedByCause[index]!);
    }
    this.counts.copyFrom(counts);
    const latencies = this.hasWarmUpLatencies ? this.mergeWithCurrent(this.warmUpLatencies) : this.latencies;
    this.meanMs.put(latencies.mean);
    this.p50Ms.put(latencies.quantile(0.5));
    this.p99Ms.put(latencies.quantile(0.99));
    if (this.hasWarmUpLatencies) this.warmUpLatencies.clear();
    this.hasWarmUpLatencies = false;
    if (this.latencies.count === 0) return;
    this.measured.merge(this.latencies);
    this.latencies.clear();
  }

  write(tape: Tape): void {
    tape.putTape(this.offered);
    tape.putTape(this.completed);
    for (let index = 0; index < cause.COUNT; index++) tape.putTape(this.failedByCause[index]!);
    tape.putTape(this.meanMs);
    tape.putTape(this.p50Ms);
    tape.putTape(this.p99Ms);
  }
}

class StationSeries {
  readonly waiting: Tape = new Tape();
  readonly busy: Tape = new Tape();
  readonly servers: Tape = new Tape();
}

/** Records one data point per interval from the start of the run. */
export class SeriesRecorder {
  readonly intervalMs: number;
  private readonly journeys: List<JourneyState>;
  private readonly stations: List<StationState>;
  private readonly stationSeries: List<StationSeries>;
  private readonly nodes: List<NodeState>;
  private readonly hits: Doubles;
  private readonly lookups: Doubles;
  private readonly hitRatios: List<Tape>;
  private intervals: i32 = 0;

  constructor(intervalMs: number, journeys: List<JourneyState>, stations: List<StationState>, nodes: List<NodeState>) {
    this.intervalMs = intervalMs;
    this.journeys = journeys;
    this.stations = stations;
    this.nodes = nodes;
    const stationSeries = new List<StationSeries>(stations.length);
    for (let station = 0; station < stations.length; station++) stationSeries[station] = new StationSeries();
    this.stationSeries = stationSeries;
    this.hits = new Doubles(nodes.length);
    this.lookups = new Doubles(nodes.length);
    const hitRatios = new List<Tape>(nodes.length);
    for (let node = 0; node < nodes.length; node++) hitRatios[node] = new Tape();
    this.hitRatios = hitRatios;
  }

  recordLookup(node: i32, isHit: boolean): void {
    this.lookups[node]! += 1;
    if (isHit) this.hits[node]! += 1;
  }

  /** Appends the data points for the interval that just ended. */
  close(nowMs: number): void {
    this.intervals++;
    for (let index = 0; index < this.journeys.length; index++) {
      const journey = this.journeys[index]!;
      journey.series.close(journey.meter);
    }
    for (let station = 0; station < this.stations.length; station++) {
      const series = this.stationSeries[station]!;
      const stationState = this.stations[station]!;
      stationState.integrate(nowMs);
      series.waiting.put(stationState.intervalWaitingMs / this.intervalMs);
      series.busy.put(stationState.intervalBusyMs / this.intervalMs);
      series.servers.put(stationState.intervalServersMs / this.intervalMs);
      stationState.intervalWaitingMs = 0;
      stationState.intervalBusyMs = 0;
      stationState.intervalServersMs = 0;
    }
    for (let node = 0; node < this.nodes.length; node++) {
      if (!this.nodes[node]!.servesLookups) continue;
      this.hitRatios[node]!.put(this.hits[node]! / this.lookups[node]!);
      this.hits[node] = 0;
      this.lookups[node] = 0;
    }
  }

  write(tape: Tape): void {
    tape.put(this.intervals);
    for (let journey = 0; journey < this.journeys.length; journey++) this.journeys[journey]!.series.write(tape);
    for (let station = 0; station < this.stations.length; station++) {
      const series = this.stationSeries[station]!;
      tape.putTape(series.waiting);
      tape.putTape(series.busy);
      tape.putTape(series.servers);
    }
    for (let node = 0; node < this.nodes.length; node++) {
      tape.putFlag(this.nodes[node]!.servesLookups);
      if (this.nodes[node]!.servesLookups) tape.putTape(this.hitRatios[node]!);
    }
  }
}
