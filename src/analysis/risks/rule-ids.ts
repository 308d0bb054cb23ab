export const insufficientRedundancyRuleId = "structure.insufficient-redundancy";

export const zoneOutageRuleId = "structure.zone-outage";
