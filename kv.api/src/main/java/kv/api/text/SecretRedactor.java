package kv.api.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Removes secrets from what is logged or shown without a login. Stateless.
public final class SecretRedactor {

    private static final String HIDDEN = "<hidden>";
    /// Matches the names of flags and variables that hold a secret. Names with `token` are not
    /// matched: they name a cluster or an authentication method.
    private static final Pattern SECRET_SETTING_NAME = Pattern.compile("(?i)passw(or)?d|secret");
    /// Matches the names of secret HTTP headers. Substrings count, because the JSON gateway also
    /// takes tokens from `grpc-metadata-token`.
    private static final Pattern SECRET_HEADER_NAME =
            Pattern.compile("(?i)authorization|token|cookie");
    private static final Pattern SUSPECT_NAME = Pattern.compile("(?i)pass|pw|pin|secret|token|key");
    private static final Pattern HARMLESS_VALUE =
            Pattern.compile("(?i)[0-9]{0,5}|true|false|yes|no");
    private static final Pattern FLAG = Pattern.compile("(-[^=]*)(=(.*))?", Pattern.DOTALL);
    /// Matches a secret setting nested in the value of another setting, as in the options of a Java
    /// agent.
    private static final Pattern NESTED_SECRET =
            Pattern.compile("(?s)((?:" + SECRET_SETTING_NAME.pattern() + ")=).*");
    /// Matches the password in a URL, even one with an unescaped `/` or `@`, but not a port
    /// followed by a path.
    private static final Pattern URL_PASSWORD =
            Pattern.compile("(://[^\\s/:\\[]{0,256}:)(?![0-9]*[/,])((?!://)\\S){1,256}@");

    private SecretRedactor() {
    }

    /// Hides the passwords of the URLs in a text.
    public static String redactUrls(String text) {
        return text.indexOf('@') < 0
                ? text : URL_PASSWORD.matcher(text).replaceAll("$1" + HIDDEN + "@");
    }

    /// Hides the passwords in a command line.
    public static List<String> redactArguments(List<String> arguments) {
        List<String> shown = new ArrayList<>(arguments.size());
        String pending = "";
        for (String argument : arguments) {
            Matcher flag = FLAG.matcher(argument);
            // A secret value may begin with a dash, and then looks like the next flag.
            if (isSecret(pending) || isLogin(pending) || !flag.matches()) {
                shown.add(redactSetting(pending, argument));
                pending = "";
            } else if (flag.group(2) == null) {
                shown.add(argument);
                pending = argument;
            } else {
                shown.add(flag.group(1) + "=" + redactSetting(flag.group(1), flag.group(3)));
                pending = "";
            }
        }
        return shown;
    }

    /// Hides the secret part of the value of a flag or of its environment variable.
    public static String redactSetting(String name, String value) {
        if (isSecret(name)) {
            return HIDDEN;
        }
        if (isLogin(name)) {
            return value.replaceFirst("(?s):.*", ":" + HIDDEN);
        }
        if (name.matches("(?i).*plugin[-_]option")) {
            return value.replaceFirst("(?s)=.*", "=" + HIDDEN); // any setting may be a secret
        }
        String text = NESTED_SECRET.matcher(value).replaceFirst("$1" + HIDDEN);
        // Some settings take URLs without their scheme.
        return redactUrls("://" + text).substring("://".length());
    }

    /// Hides the value of an environment variable that kvd does not know, and which may therefore
    /// be a secret. Only a boolean or a small number is shown.
    public static String redactUnknownVariable(String name, String value) {
        return HARMLESS_VALUE.matcher(value).matches() && !SUSPECT_NAME.matcher(name).find()
                ? value : HIDDEN;
    }

    /// Whether an HTTP header carries a password, a token or a session.
    public static boolean isSecretHeader(CharSequence name) {
        return SECRET_HEADER_NAME.matcher(name).find();
    }

    private static boolean isSecret(String setting) {
        return SECRET_SETTING_NAME.matcher(setting).find();
    }

    /// Whether the setting's value may have the form `name:password`.
    private static boolean isLogin(String setting) {
        return setting.matches("(?i).*[-_]user");
    }
}
