export const EstimatesPage = (): null => null;
