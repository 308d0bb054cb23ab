// These constants are separate from the simulator so that importing them doesn't load it.

/** Long enough for 100 samples above the p99 in all runs together, at about 5 req/s or more. */
export const defaultSimulatedSeconds = 300;
/** The time to simulate after a scenario's last change. */
export const secondsAfterChange = 60;
/** The fewest runs that give valid confidence intervals. More runs only narrow them. */
export const defaultReplications = 8;
/** This many events take a few seconds to simulate. */
export const defaultEventBudget = 5_000_000;
/** A simulation with more events isn't started, because it would take minutes. */
export const maxSimulationEvents = 200_000_000;
