import { describe, expect, it } from "vitest";
import { daysUntilGrown, daysUntilStored, type StorageGrowth, storedAfter } from "./storage-growth.ts";

const steady: StorageGrowth = { storedBytes: 0, bytesPerDay: 50e9, growthPerYear: 0, retentionDays: null };

describe("storedAfter", () => {
  it("matches the published example: 50 GB/day for five years with three replicas is 273.75 TB", () => {
    expect(3 * storedAfter(steady, 5 * 365)).toBe(273.75e12);
  });

  it("levels off at the daily volume times the retention period", () => {
    const withRetention = { ...steady, retentionDays: 30 };
    expect(storedAfter(withRetention, 10)).toBe(500e9);
    expect(storedAfter(withRetention, 30)).toBe(1500e9);
    expect(storedAfter(withRetention, 3000)).toBe(1500e9);
  });

  it("expires the initial data evenly over the retention period", () => {
    const withInitialData = { ...steady, storedBytes: 3e12, retentionDays: 30 };
    expect(storedAfter(withInitialData, 15)).toBeCloseTo(1.5e12 + 750e9, 0);
    expect(storedAfter(withInitialData, 40)).toBe(1500e9);
  });

  it("is b · 365 / ln 2 after one year if traffic doubles annually", () => {
    expect(storedAfter({ ...steady, growthPerYear: 1 }, 365) / ((50e9 * 365) / Math.LN2)).toBeCloseTo(1, 12);
  });

  it("handles a near-zero growth rate, and slides the retention window under growth", () => {
    expect(storedAfter({ ...steady, growthPerYear: 1e-15 }, 365)).toBeCloseTo(50e9 * 365, 0);
    const window = { ...steady, growthPerYear: 1, retentionDays: 365 };
    expect(storedAfter(window, 3 * 365) / storedAfter(window, 365)).toBeCloseTo(4, 10);
  });
});

describe("daysUntilStored", () => {
  it("is the free space divided by the daily volume", () => {
    expect(daysUntilStored(steady, 1e12)).toBeCloseTo(20, 9);
    expect(daysUntilStored({ ...steady, storedBytes: 200e9 }, 1e12)).toBeCloseTo(16, 9);
  });

  it("is 0 if the disk is already full, and null if it never fills", () => {
    expect(daysUntilStored({ ...steady, storedBytes: 1e12 }, 1e12)).toBe(0);
    expect(daysUntilStored({ ...steady, retentionDays: 10 }, 1e12)).toBeNull();
    expect(daysUntilStored({ ...steady, bytesPerDay: 0 }, 1e12)).toBeNull();
  });

  it("finds the day even if the stored volume shrinks at first", () => {
    const growth = { storedBytes: 900e9, bytesPerDay: 1e9, growthPerYear: 20, retentionDays: 300 };
    const day = daysUntilStored(growth, 1e12) ?? 0;
    expect(storedAfter(growth, day / 2)).toBeLessThan(900e9);
    expect(storedAfter(growth, day) / 1e12).toBeCloseTo(1, 9);
  });

  it("decreases with more data, faster growth, or a smaller disk", () => {
    const day = (change: Partial<StorageGrowth>, bytes = 40e12) =>
      daysUntilStored({ ...steady, growthPerYear: 0.5, ...change }, bytes) ?? Number.POSITIVE_INFINITY;
    expect(day({ bytesPerDay: 60e9 })).toBeLessThan(day({}));
    expect(day({ growthPerYear: 0.6 })).toBeLessThan(day({}));
    expect(day({}, 30e12)).toBeLessThan(day({}));
  });

  it("is never NaN for extreme inputs", () => {
    for (const growthPerYear of [0, 1e-300, 1, 1e300]) {
      for (const retentionDays of [null, 1e-9, 1e300]) {
        for (const bytesPerDay of [0, 1e-300, 1e300]) {
          const days = daysUntilStored({ storedBytes: 0, bytesPerDay, growthPerYear, retentionDays }, 1e12);
          expect(Number.isNaN(days)).toBe(false);
        }
      }
    }
  });
});

describe("daysUntilGrown", () => {
  it("is one year for 2× and two years for 4× at 100% annual growth", () => {
    expect(daysUntilGrown(2, 1)).toBe(365);
    expect(daysUntilGrown(4, 1)).toBeCloseTo(730, 9);
  });

  it("is 0 if the factor is at most 1, and null if growth is zero or negligible", () => {
    expect(daysUntilGrown(0.9, 0.5)).toBe(0);
    expect(daysUntilGrown(1, 0)).toBe(0);
    expect(daysUntilGrown(1.1, 0)).toBeNull();
    expect(daysUntilGrown(2, 0.001)).toBeNull();
  });
});
