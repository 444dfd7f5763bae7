package dev.lockstep.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Valid cron expressions that mean something else here than their authors may know from elsewhere. */
@NullMarked
final class CronWarnings {
    private static final Pattern STEP = Pattern.compile("/0*(\\d{1,9})");

    private CronWarnings() {
    }

    static List<String> of(String cron) {
        List<String> warnings = new ArrayList<>();
        if (cron.matches(".*\\?.*\\s\\d\\S*\\s*")) {
            warnings.add("cron counts Monday as 1, unlike Quartz and AWS");
        }
        CronExpression parsed = CronExpression.parse(cron);
        if (!parsed.isEvery(CronField.DAY) && !parsed.isEvery(CronField.WEEKDAY)) {
            warnings.add("cron needs both the day of the month and the day of the week to fit, unlike crontab");
        }
        String[] texts = cron.strip().split("\\s+");
        List<CronField> fields = List.of(CronField.values());
        for (int i = 0; i < texts.length; i++) {
            int size = fields.get(fields.size() - texts.length + i).size();
            if (STEP.matcher(texts[i]).results().anyMatch(step -> Integer.parseInt(step.group(1)) > size)) {
                warnings.add("cron has a step in '" + texts[i] + "' that is longer than its field (everySeconds takes any interval)");
            }
        }
        return warnings;
    }
}
