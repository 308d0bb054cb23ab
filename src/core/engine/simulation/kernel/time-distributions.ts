// Codes for time distributions. Each comment lists the distribution's parameters.

/** Parameter: the mean. */
export const constant = 0;
/** Parameter: the mean. */
export const exponential = 1;
/** Parameters: the scale, and a shape of 1 or more. */
export const gamma = 2;
/** A mix of two exponentials. Parameters: the probability of the first, its mean, and the mean of the second. */
export const hyperexponential = 3;
