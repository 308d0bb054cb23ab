import { createContext, useContext } from "react";
import { useStore } from "zustand";
import { candidate } from "#src/features/interview/model/recording/recording.ts";
import { confirmsEvent } from "#src/features/interview/model/room/receipt.ts";
import type { InterviewEvent } from "#src/features/interview/model/round/events.ts";
import type { RemoteInterview } from "#src/features/interview/state/remote-interview.ts";

/** `me` is the participant that this browser's recording belongs to. */
export const DeliveryContext = createContext<{ readonly remote: RemoteInterview; readonly me: string } | null>(null);

/** How an interviewer's events reach the candidate. */
type DeliveryRoute = "room" | "same-browser" | "export";

interface Delivery {
  readonly route: DeliveryRoute;
  isDelivered(event: InterviewEvent): boolean;
}

export function useDelivery(): Delivery {
  const context = useContext(DeliveryContext);
  if (context === null) throw new Error("No DeliveryContext is provided.");
  const { membership, room } = useStore(context.remote.store);
  if (membership === null && context.me === candidate) return { route: "same-browser", isDelivered: () => true };
  const receipt = membership?.receipt;
  return {
    route: room === null ? "export" : "room",
    isDelivered: (event) => receipt !== undefined && confirmsEvent(receipt, event),
  };
}
