const minSliceMs = 5;
const maxSliceMs = 15;
const minEvents = 100;
const maxEvents = 1_000_000;

/**
 * Adapts the number of simulation events per batch (slice) so that a batch takes about 10 ms. The worker handles
 * messages only between batches.
 */
export class SliceSize {
  private size = 1000;

  get events(): number {
    return this.size;
  }

  recordDuration(ms: number): void {
    if (ms > maxSliceMs) this.size = Math.max(minEvents, Math.round(this.size / 2));
    else if (ms < minSliceMs) this.size = Math.min(maxEvents, this.size * 2);
  }
}
