import { formatDurationMs } from "#src/core/util/format.ts";
import { describeDataLoss, describeRecoveryDelay } from "../format-what-if.ts";
import { describeBlockedTransactions } from "./blocked-transactions.ts";
import type { Answers, ChecklistAnswer, NodeOutages } from "./checklist-answer.ts";
import { describeBackupRestore } from "./describe-recovery.ts";
import { describeFailover } from "./describe-response.ts";
import type { OutageFacts } from "./outage-facts.ts";

export function recoveryAnswers({
  whole,
  smallest,
}: NodeOutages): Answers<"timeToRecover" | "automaticRecovery" | "dataLost"> {
  return {
    timeToRecover: timeToRecover(smallest),
    automaticRecovery: automaticRecovery(smallest),
    dataLost: dataLost(whole),
  };
}

function timeToRecover({ consequence, design, node, failover }: OutageFacts): ChecklistAnswer {
  const { repairMs } = consequence.loss;
  if (repairMs === null) return { state: "open", text: "Unknown. No repair time is set." };
  const failoverText =
    failover === null ? "" : `Failover takes ${formatDurationMs(failover.detectionMs + failover.promotionMs)}. `;
  const repaired = `${failoverText}The repair takes ${formatDurationMs(repairMs)} on average`;
  const after = ["", ...describeRecoveryDelay(design, consequence)].join(" ");
  return node.settings?.["mttrMinutes"] === undefined
    ? { state: "assumed", text: `${repaired}, assuming the default MTTR.${after}` }
    : { state: "known", text: `${repaired}.${after}` };
}

function automaticRecovery(facts: OutageFacts): ChecklistAnswer {
  const automatic = describeFailover(facts);
  return automatic.length > 0
    ? { state: "known", text: automatic.join(" ") }
    : { state: "open", text: "The design doesn't specify how it's restarted." };
}

function dataLost(facts: OutageFacts): ChecklistAnswer {
  const { consequence, design, kind, node } = facts;
  const lost = consequence.dataLosses.map((loss) => describeDataLoss(design, loss));
  const backups = describeBackupRestore(facts);
  if (lost.length + backups.length > 0) {
    const allLost = facts.report.data.stores.find((store) => store.node === node.id)?.allLost;
    const isOpen = backups.length > 0 && allLost?.lossMs === null;
    return { state: isOpen ? "open" : "known", text: [...lost, ...backups].join(" ") };
  }
  if (describeBlockedTransactions(facts) !== null) {
    return {
      state: "open",
      text: "The design doesn't specify where its commit log is stored. Without the log, prepared transactions stay in doubt.",
    };
  }
  switch (kind.role) {
    case "store":
    case "broker":
      return { state: "open", text: "The design doesn't specify what data survives a disk failure." };
    case "external":
      return { state: "open", text: "The design doesn't specify the provider's durability." };
    case "cache":
    case "replica":
      return { state: "known", text: "None. All of its data is also stored elsewhere." };
    default:
      return { state: "known", text: "None. It's stateless." };
  }
}
