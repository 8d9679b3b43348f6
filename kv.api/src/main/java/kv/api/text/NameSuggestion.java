package kv.api.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/// Suggests the correct name for a misspelled one: the name with the smallest edit distance
/// (optimal string alignment: insertions, deletions, substitutions and swaps of neighbouring
/// letters).
public final class NameSuggestion {

    private NameSuggestion() {
    }

    /// Returns the most similar name; empty if its distance is more than a third of the given
    /// name's length.
    public static Optional<String> closest(String given, Collection<String> names) {
        // The difference in length alone rules out a name, and saves the work for a long word.
        return names.stream().filter(name -> given.length() - name.length() <= maxEdits(given))
                .min(Comparator.<String>comparingInt(name -> editDistance(given, name))
                        .thenComparing(Comparator.naturalOrder()))
                .filter(name -> editDistance(given, name) <= maxEdits(given));
    }

    private static int maxEdits(String given) {
        return Math.max(1, given.length() / 3);
    }

    static int editDistance(String a, String b) {
        int[][] cost = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                cost[i][j] = i == 0 || j == 0 ? i + j : cheapestEditCost(a, b, i, j, cost);
            }
        }
        return cost[a.length()][b.length()];
    }

    private static int cheapestEditCost(String a, String b, int i, int j, int[][] cost) {
        int changed = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
        int least = Math.min(cost[i - 1][j - 1] + changed,
                1 + Math.min(cost[i - 1][j], cost[i][j - 1]));
        boolean swapped = i > 1 && j > 1
                && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
        return swapped ? Math.min(least, cost[i - 2][j - 2] + 1) : least;
    }
}
