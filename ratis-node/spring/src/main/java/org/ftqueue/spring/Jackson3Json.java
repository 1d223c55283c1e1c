package org.ftqueue.spring;

import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DatabindContext;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.PolymorphicTypeValidator;
import tools.jackson.databind.module.SimpleModule;

/** A copy of the application's Jackson 3 mapper that takes no class name from a body, and keeps offsets. */
final class Jackson3Json implements FtqJson {
    private final JsonMapper mapper;

    Jackson3Json(BeanFactory beans) {
        mapper = beans.getBeanProvider(JsonMapper.class)
                .getIfAvailable(JsonMapper::new)
                .rebuild()
                .addModule(new SimpleModule("ftqueue")
                        .addDeserializer(Class.class, new NoClassValues())
                        .addKeyDeserializer(Class.class, new NoClassKeys()))
                .deactivateDefaultTyping()
                .polymorphicTypeValidator(new NoClassNames())
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .disable(DateTimeFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE)
                .build();
    }

    static boolean hasMapper(BeanFactory beans) {
        return beans.getBeanProvider(JsonMapper.class).getIfAvailable() != null;
    }

    @Override
    public byte[] write(Object job) {
        return mapper.writeValueAsBytes(job);
    }

    @Override
    public @Nullable Object read(byte[] json, Type type) {
        return mapper.readValue(json, mapper.constructType(type));
    }

    private static final class NoClassNames extends PolymorphicTypeValidator.Base {
        private static final long serialVersionUID = 1;

        @Override
        public PolymorphicTypeValidator.Validity validateSubClassName(
                DatabindContext context, JavaType base, String name) {
            return PolymorphicTypeValidator.Validity.DENIED;
        }
    }

    /** Jackson would load and initialise the class. */
    private static final class NoClassValues extends ValueDeserializer<Class<?>> {
        @Override
        public Class<?> deserialize(JsonParser parser, DeserializationContext context) {
            throw Bodies.namesAClass();
        }
    }

    private static final class NoClassKeys extends KeyDeserializer {
        @Override
        public Object deserializeKey(String key, DeserializationContext context) {
            throw Bodies.namesAClass();
        }
    }
}
