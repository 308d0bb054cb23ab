import { createStore } from "zustand/vanilla";

/** Outlives the Practice page, so that the user returns from a lesson to the list of lessons. */
export const practiceTabStore = createStore<"questions" | "lessons">(() => "questions");
