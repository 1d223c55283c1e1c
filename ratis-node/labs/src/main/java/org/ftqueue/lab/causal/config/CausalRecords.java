package org.ftqueue.lab.causal.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.config.ConfigErrors;
import org.ftqueue.config.ConfigException;
import org.ftqueue.config.ConfigKey.Section;
import org.ftqueue.config.Setting;
import org.ftqueue.config.Settings;

/** Makes the records of a run of data centres of settings, and finds what is wrong between them. */
final class CausalRecords {
    private static final Pattern LINK = Pattern.compile("\\s*([0-9]{1,9})\\s*->\\s*([0-9]{1,9})\\s*");

    private final Settings settings;
    private final ConfigErrors errors;

    CausalRecords(Settings settings) {
        this.settings = settings;
        this.errors = settings.errors();
    }

    /** @throws ConfigException with every mistake, those found before included */
    EffectiveCausal make() {
        Optional<String> name = settings.read(CausalKeys.RUN, "");
        long seed = settings.read(CausalKeys.SEED);
        List<DataCentreConfig> dataCentres = CausalKeys.DATA_CENTRES.read(settings, DataCentreConfig::new);
        List<LinkConfig> links = links();
        Map<String, String> prerequisites = prerequisites();
        errors.throwIfAny();

        return new EffectiveCausal(
                new CausalConfig(name.orElseThrow(), dataCentres, links, prerequisites, seed), settings.effective());
    }

    private List<LinkConfig> links() {
        Map<String, LinkConfig> links = new TreeMap<>();
        int count = settings.entries().size();
        for (Setting setting : settings.of(Section.LINKS)) {
            Matcher name =
                    LINK.matcher(setting.path().substring(Section.LINKS.title().length() + 1));
            Optional<LinkDelay> delay = settings.read(CausalKeys.DELAY, setting);
            if (!name.matches()) {
                errors.add(setting, "is not the name of a link; that from data centre 1 to 3 is 1->3");
                continue;
            }
            int from = Integer.parseInt(name.group(1));
            int to = Integer.parseInt(name.group(2));
            if (Math.min(from, to) < 1 || Math.max(from, to) > count || from == to) {
                errors.add(setting, "must lead from one to another of data centres 1 to " + count);
            } else if (delay.isPresent()) {
                LinkConfig link = new LinkConfig(from, to, delay.get());
                if (links.put(link.name(), link) != null) {
                    errors.add(setting, "names link " + link.name() + " a second time");
                }
            }
        }
        return List.copyOf(links.values());
    }

    private Map<String, String> prerequisites() {
        Map<String, String> needs = new TreeMap<>();
        String prefix = Section.PREREQUISITES.title() + ".";
        for (Setting setting : settings.of(Section.PREREQUISITES)) {
            String key = setting.path().substring(prefix.length());
            settings.read(CausalKeys.PREREQUISITE, setting).ifPresent(needed -> needs.put(key, needed));
        }
        for (String key : needs.keySet()) {
            if (leadsBack(key, needs)) {
                settings.reject(
                        prefix + key, "is part of a cycle of prerequisites, so its writes would never be shown");
            }
        }
        return needs;
    }

    private static boolean leadsBack(String first, Map<String, String> needs) {
        String key = needs.get(first);
        for (int steps = 0; key != null && steps <= needs.size(); steps++) {
            if (key.equals(first)) {
                return true;
            }
            key = needs.get(key);
        }
        return false;
    }
}
