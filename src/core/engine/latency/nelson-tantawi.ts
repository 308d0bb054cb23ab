/**
 * Parallel calls arrive together, so their queueing delays are correlated. Returns the factor by which that reduces the
 * mean time to wait for all of them, compared with independent branches.
 *
 * For k branches with mean latency R, the independent mean is Hₖ·R, where Hₖ = 1 + 1/2 + … + 1/k. With shared arrivals,
 * it's [Hₖ/H₂ + (1 − Hₖ/H₂)·4ρ/11]·(12 − ρ)/8·R (Nelson and Tantawi, IEEE Trans. Computers 37, 1988). That's exact for
 * two single-server (M/M/1) queues (Flatto and Hahn 1984) and within 5% of simulation for up to 50.
 *
 * @param maxToSingleRatio mean of the maximum of independent branches, divided by the slowest branch's mean (1 or
 * more). It's Hₖ for k identical exponential branches. Below H₂, the result is interpolated linearly to 1.
 * @param utilization ρ of the queues, or the fraction of a branch's latency spent queueing, from 0 to 1
 */
export function forkJoinMeanRatio(maxToSingleRatio: number, utilization: number): number {
  const twoBranchRatio = 1 - utilization / 12;
  if (maxToSingleRatio < 1.5) return 1 - (1 - twoBranchRatio) * Math.max(0, (maxToSingleRatio - 1) / 0.5);
  const harmonicRatio = maxToSingleRatio / 1.5;
  return ((harmonicRatio + ((1 - harmonicRatio) * 4 * utilization) / 11) * twoBranchRatio) / harmonicRatio;
}
