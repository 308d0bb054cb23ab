/** In a label with one of these words, a percentage or a factor doesn't describe traffic. */
export const otherMeasure =
  /\b(?:hits?|miss(?:es)?|sl[ao]|uptime|availability|cpu|errors?|replica\w*|faster|slower|compress\w*|x86|batch\w*|bulk)\b/i;
